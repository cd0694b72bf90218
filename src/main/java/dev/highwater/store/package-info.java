/**
 * Owns RocksDB: opening, column families, options, handles, scans and reopening. No other module
 * imports RocksDB.
 *
 * <p>Other modules name a {@link dev.highwater.store.RowKind}, which ties a key's prefix to its
 * column family, and scan with {@link dev.highwater.store.StoreHandle#rows}.
 *
 * <p>Unreadable data is reported, never treated as empty, and a closed native handle is never used.
 */
@NullMarked
@ApplicationModule(allowedDependencies = {"config", "hook", "body", "net"})
package dev.highwater.store;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
