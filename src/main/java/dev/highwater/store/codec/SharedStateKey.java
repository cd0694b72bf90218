package dev.highwater.store.codec;

/**
 * Names one item of a cluster's shared state. Encoded, it is the key of the item's {@link
 * SharedStateVersion}: {@code v v scope kind name} in the default family.
 *
 * @param scope tenant/source, a tenant, or empty
 * @param name tells apart items of one kind and scope; may be empty
 */
public record SharedStateKey(String scope, String kind, String name) {
  private static final byte SHARED = 'v';

  public static byte[] prefix() {
    return new byte[] {SHARED, 'v'};
  }

  /** The key of a {@link ClaimSigningKeyValue} that the cluster shares: {@code v c name}. */
  public static byte[] claimKey(String name) {
    return new ByteWriter(48).u8(SHARED).u8('c').shortText(name).toBytes();
  }

  public static byte[] afterClaimKeys() {
    return new byte[] {SHARED, 'c' + 1};
  }

  public byte[] encode() {
    return new ByteWriter(96)
        .raw(prefix())
        .shortText(scope)
        .shortText(kind)
        .shortText(name)
        .toBytes();
  }

  public static SharedStateKey decode(byte[] key) {
    var reader = ByteReader.key("a shared-state key", key);
    reader.u16();
    var decoded = new SharedStateKey(reader.shortText(), reader.shortText(), reader.shortText());
    reader.expectEnd();
    return decoded;
  }

  @Override
  public String toString() {
    return (kind + " " + scope + " " + name).strip();
  }
}
