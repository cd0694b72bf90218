package dev.highwater.cluster.quarantine;

import dev.highwater.cluster.database.Transaction;
import dev.highwater.cluster.encryption.DatabaseCipher;
import dev.highwater.cluster.erasure.TombstoneTable;
import dev.highwater.hook.HookId;
import dev.highwater.hook.QuarantineEntry;
import dev.highwater.hook.SourceRef;
import dev.highwater.store.StoreException;
import dev.highwater.store.codec.QuarantineCodec;
import dev.highwater.store.codec.QuarantineKeyCodec.QuarantineRow;
import dev.highwater.store.codec.TombstoneCodec;
import dev.highwater.store.codec.TombstoneCodec.ErasedHook;
import dev.highwater.store.codec.TombstoneCodec.RemovedEntry;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Inserts, reads and removes quarantine entries in the database. Thread-safe. */
final class QuarantineTable {
  static final int PAGE_SIZE = 256;

  /** A transaction carries this many bytes of entries, and at most one entry more. */
  static final long BATCH_BYTES = 4L * 1024 * 1024;

  private static final String CONTENT = "hw_quarantine.content";

  private final DatabaseCipher cipher;

  QuarantineTable(DatabaseCipher cipher) {
    this.cipher = cipher;
  }

  /** Inserts the entries that are neither present nor under a tombstone. */
  void insert(Transaction transaction, List<QuarantineEntry> entries)
      throws SQLException, StoreException {
    byte[][] contents = new byte[entries.size()][];
    for (int i = 0; i < contents.length; i++) {
      contents[i] = cipher.encrypt(CONTENT, QuarantineCodec.encode(entries.get(i)));
    }
    TombstoneTable.lockLog(transaction);
    transaction.update(
        """
        INSERT INTO hw_quarantine (id, received_at, bytes, tenant, source, reason, content)
        SELECT id, received_at, bytes, tenant, source, reason, content
        FROM unnest(?::uuid[], ?::bigint[], ?::bigint[], ?::text[], ?::text[], ?::text[],
            ?::bytea[], ?::bytea[], ?::bytea[])
          AS n (id, received_at, bytes, tenant, source, reason, content, removed, erased)
        WHERE NOT EXISTS (SELECT FROM hw_tombstone WHERE subject = ANY (ARRAY[removed, erased]))
        ON CONFLICT DO NOTHING""",
        entries.stream().map(QuarantineEntry::id).toArray(HookId[]::new),
        entries.stream().mapToLong(entry -> entry.id().unixMillis()).toArray(),
        entries.stream().mapToLong(QuarantineEntry::bytes).toArray(),
        entries.stream().map(entry -> entry.source().tenant()).toArray(String[]::new),
        entries.stream().map(entry -> entry.source().name()).toArray(String[]::new),
        entries.stream().map(QuarantineEntry::reason).toArray(String[]::new),
        contents,
        entries.stream()
            .map(entry -> TombstoneCodec.key(new RemovedEntry(entry.id())))
            .toArray(byte[][]::new),
        entries.stream()
            .map(entry -> TombstoneCodec.key(new ErasedHook(entry.id())))
            .toArray(byte[][]::new));
  }

  /** Reads an entry, released or not. */
  Optional<QuarantineEntry> read(Transaction transaction, HookId id) throws SQLException {
    return transaction.first(
        "SELECT seq, content FROM hw_quarantine WHERE id = ?",
        row ->
            QuarantineCodec.decode(id, cipher.decrypt(CONTENT, row.getBytes("content")))
                .withSeq(row.getLong("seq")),
        id);
  }

  /** The summaries that a bounded {@code WHERE} clause selects. */
  static List<QuarantineRow> rows(
      Transaction transaction, String clause, @Nullable Object... parameters) throws SQLException {
    return transaction.query(
        "SELECT tenant, source, seq, id, bytes, reason FROM hw_quarantine q WHERE " + clause,
        row ->
            new QuarantineRow(
                new SourceRef(row.getString("tenant"), row.getString("source")),
                row.getLong("seq"),
                Transaction.hookId(row, "id"),
                row.getLong("bytes"),
                row.getString("reason")),
        parameters);
  }

  static long lastSeq(Transaction transaction) throws SQLException {
    return transaction
        .first("SELECT max(seq) FROM hw_quarantine", row -> row.getLong(1))
        .orElseThrow();
  }

  /** Replaces entries with tombstones. */
  static void remove(Transaction transaction, List<QuarantineRow> rows) throws SQLException {
    if (!rows.isEmpty()) {
      TombstoneTable.append(
          transaction, rows.stream().map(row -> new RemovedEntry(row.id())).toList());
    }
  }
}
