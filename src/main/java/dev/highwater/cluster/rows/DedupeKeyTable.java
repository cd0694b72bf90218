package dev.highwater.cluster.rows;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.highwater.cluster.database.Transaction;
import dev.highwater.hook.DedupeKey;
import dev.highwater.hook.Hook;
import dev.highwater.hook.HookId;
import dev.highwater.hook.SourceRef;
import dev.highwater.store.codec.HookKeyCodec;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Claims and uploads cluster-wide dedupe keys. */
public final class DedupeKeyTable {
  /** A call with duplicates takes time that is quadratic in its keys. */
  private static final int MAX_KEYS_PER_CALL = 512;

  private DedupeKeyTable() {}

  public static UUID digest(SourceRef source, byte[] key) {
    return digest(HookKeyCodec.dedupe(source, key));
  }

  public static UUID digest(byte[] storedKey) {
    try {
      var hash = ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(storedKey));
      return new UUID(hash.getLong(), hash.getLong());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is unavailable", e);
    }
  }

  /**
   * Where a hook is listed whose key another hook holds: beside that one, so that one index lookup
   * finds both, while no claim meets it.
   */
  public static UUID digestBeside(UUID digest, HookId hookId) {
    return new UUID(
        digest.getMostSignificantBits(),
        digest(hookId.toString().getBytes(UTF_8)).getLeastSignificantBits());
  }

  /** The hook that holds a key, and those that were uploaded with it too. */
  public static List<HookId> hooksWith(
      Transaction transaction, SourceRef source, byte[] key, int limit) throws SQLException {
    long start = digest(source, key).getMostSignificantBits();
    return transaction.query(
        "SELECT hook_id FROM hw_dedupe_key WHERE digest BETWEEN ? AND ? AND key = ? LIMIT ?",
        row -> Transaction.hookId(row, "hook_id"),
        new UUID(start, 0),
        new UUID(start, -1),
        HookKeyCodec.dedupe(source, key),
        limit);
  }

  /**
   * A key and the hook that wants it.
   *
   * @param key as {@link HookKeyCodec#dedupe} makes it
   */
  public record KeyClaim(byte[] key, UUID digest, HookId hookId, long windowMillis) {
    public KeyClaim(byte[] key, HookId hookId, long windowMillis) {
      this(key, DedupeKeyTable.digest(key), hookId, windowMillis);
    }

    /** The lowest id of a hook that arrived less than a window before this one. */
    private HookId oldestOriginal() {
      return HookId.of(Math.max(0, hookId.unixMillis() - windowMillis + 1), 0, 0);
    }

    private KeyClaim besideHolder() {
      return new KeyClaim(key, digestBeside(digest, hookId), hookId, windowMillis);
    }

    /** Null if the hook has no key. */
    public static @Nullable KeyClaim of(Hook.Content hook) {
      DedupeKey key = hook.dedupe();
      return key == null
          ? null
          : new KeyClaim(
              HookKeyCodec.dedupe(hook.source(), key.bytes()), hook.id(), key.window().toMillis());
    }
  }

  /**
   * Claims keys; among equal ones the first is tried.
   *
   * @param singly whether to try each key without waiting, because some were contended before
   * @return for each claiming hook the hook that holds its key, possibly itself; no entry if an
   *     unfinished transaction holds the key
   */
  public static Map<HookId, HookId> claim(
      Transaction transaction, List<KeyClaim> claims, boolean singly) throws SQLException {
    Map<HookId, HookId> holders = new HashMap<>();
    for (int from = 0; from < claims.size(); from += MAX_KEYS_PER_CALL) {
      int to = Math.min(claims.size(), from + MAX_KEYS_PER_CALL);
      holders.putAll(claimInOneCall(transaction, claims.subList(from, to), singly));
    }
    return holders;
  }

  private static Map<HookId, HookId> claimInOneCall(
      Transaction transaction, List<KeyClaim> claims, boolean singly) throws SQLException {
    Map<UUID, KeyClaim> distinct = new LinkedHashMap<>();
    Map<UUID, Optional<HookId>> holders = new HashMap<>();
    claims.forEach(claim -> distinct.putIfAbsent(claim.digest(), claim));
    distinct.forEach((digest, claim) -> holders.put(digest, Optional.of(claim.hookId())));
    transaction
        .query(
            "SELECT lost, holder FROM hw_claim_keys(?, ?, ?, ?, ?)",
            row ->
                Map.entry(
                    row.getObject("lost", UUID.class),
                    row.getObject("holder") == null
                        ? Optional.<HookId>empty()
                        : Optional.of(Transaction.hookId(row, "holder"))),
            distinct.keySet().toArray(UUID[]::new),
            distinct.values().stream().map(KeyClaim::hookId).toArray(HookId[]::new),
            distinct.values().stream().mapToLong(KeyClaim::windowMillis).toArray(),
            distinct.values().stream().map(KeyClaim::key).toArray(byte[][]::new),
            singly)
        .forEach(lost -> holders.put(lost.getKey(), lost.getValue()));
    Map<HookId, HookId> result = new HashMap<>();
    for (KeyClaim claim : claims) {
      holders
          .getOrDefault(claim.digest(), Optional.empty())
          .ifPresent(holder -> result.put(claim.hookId(), holder));
    }
    return result;
  }

  /** Frees those keys of one request's hooks whose holders arrived at least a window before it. */
  public static void freeOutdated(Transaction transaction, Stream<Hook.Content> hooks)
      throws SQLException {
    List<KeyClaim> claims = hooks.flatMap(hook -> Stream.ofNullable(KeyClaim.of(hook))).toList();
    if (!claims.isEmpty()) {
      transaction.update(
          "DELETE FROM hw_dedupe_key WHERE digest = ANY (?) AND hook_id < ?",
          claims.stream().map(KeyClaim::digest).toArray(UUID[]::new),
          claims.getFirst().oldestOriginal());
    }
  }

  /** Like {@link #claim}, but fails with a retryable error if a key is contended. */
  public static Map<HookId, HookId> claimAll(Transaction transaction, List<KeyClaim> claims)
      throws SQLException {
    Map<HookId, HookId> holders = claim(transaction, claims, false);
    if (!claims.stream().map(KeyClaim::hookId).allMatch(holders::containsKey)) {
      throw new SQLException("another transaction holds a dedupe key", "55P03");
    }
    return holders;
  }

  /**
   * Claims the keys of hooks that stay even if another has taken their key meanwhile.
   *
   * @return the holder for each hook that did not get its key
   */
  public static Map<HookId, HookId> claimOrListBeside(
      Transaction transaction, List<KeyClaim> claims) throws SQLException {
    Map<HookId, HookId> holders = claimAll(transaction, claims);
    holders.entrySet().removeIf(entry -> entry.getKey().equals(entry.getValue()));
    claimAll(
        transaction,
        claims.stream()
            .filter(claim -> holders.containsKey(claim.hookId()))
            .map(KeyClaim::besideHolder)
            .toList());
    return holders;
  }
}
