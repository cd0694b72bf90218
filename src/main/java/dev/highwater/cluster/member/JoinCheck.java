package dev.highwater.cluster.member;

import dev.highwater.cluster.database.Transaction;
import dev.highwater.store.StoreException;
import java.sql.SQLException;

/** Can keep a node from joining. Runs first in the transaction of every join. */
@FunctionalInterface
public interface JoinCheck {
  /** Throws with one line for the operator; nothing has changed then. */
  void check(Transaction transaction) throws SQLException, StoreException;
}
