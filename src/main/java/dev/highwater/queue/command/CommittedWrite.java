package dev.highwater.queue.command;

import dev.highwater.hook.Delivery;
import dev.highwater.hook.Hook;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreHandle;
import java.util.List;

/**
 * The local half of a transaction that the cluster's database has committed. It has a group to
 * itself, and no limit, deadline or dedupe key can refuse it.
 */
public interface CommittedWrite {
  /** Adds the rows, on the writer thread. If it throws, nothing is written. */
  void addTo(Group group) throws StoreException;

  /** Called on the writer thread after {@link #addTo}, whether or not the group was written. */
  void finished();

  /** One atomic write, which a fence rolls back. */
  interface Group {
    /** The store without this group's changes. */
    StoreHandle view();

    long at();

    /** The seq of the next hook added. */
    long nextSeq();

    /**
     * Adds a hook with its deliveries, and their due or dead rows.
     *
     * @param sinks how many of the deliveries are to the hook's own sinks. They come first, and
     *     replays have added the others
     * @param inOrder whether the due rows join the end of their queues whatever the retry times
     */
    void addHook(Hook.Content content, List<Delivery> deliveries, int sinks, boolean inOrder)
        throws StoreException;

    void change(WriteCommand.Change change) throws StoreException;

    /** Adds a change that a rollback leaves in place. */
    void changePermanently(WriteCommand.Change change);
  }
}
