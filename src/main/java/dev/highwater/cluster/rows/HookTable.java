package dev.highwater.cluster.rows;

import dev.highwater.cluster.database.Transaction;
import dev.highwater.cluster.encryption.DatabaseCipher;
import dev.highwater.hook.Hook;
import dev.highwater.hook.HookId;
import dev.highwater.hook.IntakeResult;
import dev.highwater.hook.SourceRef;
import dev.highwater.store.StoreUnavailableException;
import dev.highwater.store.codec.HookCodec;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Inserts and reads hooks in the database. Thread-safe. */
public final class HookTable {
  private static final int[] NO_SINKS = {};

  private final DatabaseCipher cipher;

  public HookTable(DatabaseCipher cipher) {
    this.cipher = cipher;
  }

  /**
   * Encodes a hook's {@code content} column.
   *
   * @throws IllegalArgumentException if a field is longer than the format allows
   */
  public byte[] encode(Hook.Content content) throws StoreUnavailableException {
    return cipher.encryptHook(
        HookCodec.encode(new Hook(0, content.receivedAt(), content, NO_SINKS)));
  }

  /** The same, reusing an earlier result unless the database's key has changed since. */
  public byte[] encode(Hook.Content content, byte @Nullable [] earlier)
      throws StoreUnavailableException {
    return earlier != null && cipher.hasCurrentKey(earlier) ? earlier : encode(content);
  }

  public Hook.Content decode(byte[] content) {
    return HookCodec.decode(0, cipher.decryptHook(content)).content();
  }

  /** Reads those that exist. The caller bounds their total size. */
  public Map<HookId, HookRow> read(Transaction transaction, Collection<HookId> ids)
      throws SQLException {
    Map<HookId, HookRow> hooks = new HashMap<>();
    transaction
        .query(
            "SELECT content, sinks FROM hw_hook WHERE id = ANY (?)",
            row ->
                new HookRow(
                    decode(row.getBytes("content")),
                    List.of((String[]) row.getArray("sinks").getArray())),
            (Object) ids.toArray(HookId[]::new))
        .forEach(hook -> hooks.put(hook.id(), hook));
    return hooks;
  }

  /** Returns those that exist, and keeps them from being purged or erased until the commit. */
  public Set<HookId> lockExisting(Transaction transaction, Collection<HookId> ids)
      throws SQLException {
    return ids.isEmpty()
        ? Set.of()
        : Set.copyOf(
            transaction.query(
                "SELECT id FROM hw_hook WHERE id = ANY (?) ORDER BY id FOR KEY SHARE",
                row -> Transaction.hookId(row, "id"),
                (Object) ids.toArray(HookId[]::new)));
  }

  /**
   * A hook to insert.
   *
   * @param content from {@link #encode}
   * @param deliveries pending and not attempted, each owned by the inserting member or by none
   */
  public record NewHook(HookRow row, byte[] content, List<DeliveryRow> deliveries) {
    private String sinks(boolean owned) {
      var sinks = new StringJoiner(",");
      for (DeliveryRow delivery : deliveries) {
        if ((delivery.owner() != DeliveryRow.NO_OWNER) == owned) {
          sinks.add(delivery.sink());
        }
      }
      return sinks.toString();
    }
  }

  /**
   * Inserts hooks in order, with their deliveries and the member's journal row, in one statement.
   */
  public void insert(Transaction transaction, List<NewHook> hooks, int member, long position) {
    if (!hooks.isEmpty()) {
      deferInsert(transaction, hooks, List.of(), member, position);
    }
  }

  /**
   * Claims the keys, inserts the hooks and commits, all in one round trip.
   *
   * @return false if some key was not new; the commit then holds none of the hooks and keys
   */
  public boolean commitIfNew(
      Transaction transaction,
      List<NewHook> hooks,
      List<DedupeKeyTable.KeyClaim> keys,
      int member,
      long position)
      throws SQLException {
    deferInsert(transaction, hooks, keys, member, position);
    return transaction.commit() > 0;
  }

  private static void deferInsert(
      Transaction transaction,
      List<NewHook> hooks,
      List<DedupeKeyTable.KeyClaim> keys,
      int member,
      long position) {
    Map<SourceRef, Long> sourceHashes = new HashMap<>();
    // Names cannot contain commas. In a select list, unnest does not copy its array to a tuple
    // store.
    transaction.defer(
        """
        WITH p AS MATERIALIZED (
          SELECT ?::integer AS member, ?::bigint AS position, ?::uuid[] AS ids
          WHERE ? OR hw_claim_keys_if_new(?, ?, ?, ?)),
        n AS (
          SELECT nextval('hw_hook_seq_seq') AS seq, * FROM (
            SELECT member, position, unnest(ids) AS id, unnest(?::bigint[]) AS received_at,
              unnest(?::integer[]) AS body_bytes, unnest(?::text[]) AS tenant, unnest(?::text[]) AS source,
              unnest(?::text[]) AS sinks, unnest(?::text[]) AS owned, unnest(?::text[]) AS unowned,
              unnest(?::bytea[]) AS content, unnest(?::bigint[]) AS event_source, unnest(?::bigint[]) AS event_key
            FROM p) u),
        j AS (INSERT INTO hw_journal SELECT member, position, ids FROM p WHERE member <> 0),
        d AS (
          INSERT INTO hw_delivery (hook_id, seq, body_bytes, owner, position, due, sink)
          SELECT id, seq, body_bytes, member, position, received_at, unnest(string_to_array(owned, ',')) FROM n
          UNION ALL
          SELECT id, seq, body_bytes, 0, 0, received_at, unnest(string_to_array(unowned, ',')) FROM n
          WHERE unowned <> '')
        INSERT INTO hw_hook (id, seq, received_at, position, member, body_bytes, tenant, source, sinks, content, event_source, event_key)
        OVERRIDING SYSTEM VALUE
        SELECT id, seq, received_at, position, member, body_bytes, tenant, source, string_to_array(sinks, ','), content, event_source, event_key
        FROM n""",
        member,
        position,
        hooks.stream().map(hook -> hook.row().id()).toArray(HookId[]::new),
        keys.isEmpty(),
        keys.stream().map(DedupeKeyTable.KeyClaim::digest).toArray(UUID[]::new),
        keys.stream().map(DedupeKeyTable.KeyClaim::hookId).toArray(HookId[]::new),
        keys.stream().mapToLong(DedupeKeyTable.KeyClaim::windowMillis).toArray(),
        keys.stream().map(DedupeKeyTable.KeyClaim::key).toArray(byte[][]::new),
        hooks.stream().mapToLong(hook -> hook.row().content().receivedAt()).toArray(),
        hooks.stream().mapToInt(hook -> hook.row().content().body().length).toArray(),
        hooks.stream().map(hook -> hook.row().content().source().tenant()).toArray(String[]::new),
        hooks.stream().map(hook -> hook.row().content().source().name()).toArray(String[]::new),
        hooks.stream().map(hook -> String.join(",", hook.row().sinks())).toArray(String[]::new),
        hooks.stream().map(hook -> hook.sinks(true)).toArray(String[]::new),
        hooks.stream().map(hook -> hook.sinks(false)).toArray(String[]::new),
        hooks.stream().map(NewHook::content).toArray(byte[][]::new),
        hooks.stream()
            .mapToLong(
                hook ->
                    sourceHashes.computeIfAbsent(
                        hook.row().content().source(), EventColumns::source))
            .toArray(),
        hooks.stream()
            .mapToLong(hook -> EventColumns.key(hook.row().content().eventKey()))
            .toArray());
  }

  /**
   * Inserts a hook for any node to claim, unless its id or dedupe key is taken.
   *
   * @param replay the job that stores it, or null
   * @param archive whether it must be archived
   */
  public IntakeResult.Accepted insertUnowned(
      Transaction transaction, HookRow hook, @Nullable HookId replay, boolean archive)
      throws SQLException, StoreUnavailableException {
    HookId id = hook.id();
    var key = DedupeKeyTable.KeyClaim.of(hook.content());
    HookId holder =
        key == null ? id : DedupeKeyTable.claimAll(transaction, List.of(key)).getOrDefault(id, id);
    if (!holder.equals(id) || !lockExisting(transaction, List.of(id)).isEmpty()) {
      return new IntakeResult.Duplicate(holder);
    }
    List<DeliveryRow> deliveries =
        Stream.concat(
                hook.sinkPaths().stream(), archive ? Stream.of(SinkPath.ARCHIVE) : Stream.empty())
            .map(sink -> DeliveryRow.pending(hook.content(), sink, DeliveryRow.NO_OWNER))
            .toList();
    insert(
        transaction,
        List.of(new NewHook(hook, encode(hook.content()), deliveries)),
        DeliveryRow.NO_OWNER,
        0);
    if (replay != null) {
      // As a redelivery, it outranks the outcomes of earlier copies.
      transaction.update(
          "UPDATE hw_delivery SET replay = ?, redelivered_at = hw_now() WHERE hook_id = ? AND sink <> ?",
          replay,
          id,
          SinkPath.ARCHIVE);
    }
    return new IntakeResult.Stored(id);
  }
}
