package dev.highwater.source.registry;

import dev.highwater.hook.IngestErrorCode;
import dev.highwater.hook.IntakeResult;
import dev.highwater.queue.WriterService;
import dev.highwater.queue.command.WriteCommand;
import dev.highwater.queue.command.WriteCommandResult;
import dev.highwater.store.StoreException;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs registry changes one at a time, each until it is durable and applied in memory, so memory
 * follows the store in commit order. At most {@value #MAX_WAITING} callers wait.
 *
 * <p>Commands still check their preconditions on the writer thread and do not rely on this lock.
 */
public final class RegistryChangeLock {
  static final int MAX_WAITING = 64;

  private final ReentrantLock lock = new ReentrantLock(true);
  private final WriterService writer;
  private final RegistryReplicator replicator;

  /** Work that reads or replaces the registry's state. */
  @FunctionalInterface
  public interface Task<T, E extends Exception> {
    T run() throws StoreException, E;
  }

  RegistryChangeLock(WriterService writer, RegistryReplicator replicator) {
    this.writer = writer;
    this.replicator = replicator;
  }

  /**
   * Runs a change under the lock.
   *
   * @param refused builds the result if too many callers are waiting
   */
  public <T> T runExclusively(Supplier<T> change, Function<IntakeResult.Refused, T> refused) {
    if (lock.getQueueLength() >= MAX_WAITING) {
      return refused.apply(new IntakeResult.Refused(IngestErrorCode.OVERLOAD));
    }
    lock.lock();
    try {
      return change.get();
    } finally {
      lock.unlock();
    }
  }

  /** Runs a task under the lock, however many callers are waiting. */
  public <T, E extends Exception> T runExclusively(Task<T, E> task) throws StoreException, E {
    lock.lock();
    try {
      return task.run();
    } finally {
      lock.unlock();
    }
  }

  /** See {@link RegistryReplicator#awaitMembers}. Call without the lock. */
  public List<String> awaitMembers() {

    return replicator.awaitMembers();
  }

  /**
   * Commits an operator's change and puts it into effect. Requires the lock.
   *
   * @param refused builds the outcome if the change cannot be stored
   */
  public <T> T commit(RegistryWriteCommand<T> command, Function<IntakeResult.Refused, T> refused) {
    requireLock();
    return replicator.commit(command).map(outcome -> outcome, refused);
  }

  /** Submits a command and waits for its result. Requires the lock. */
  <R> WriteCommandResult<R> commit(WriteCommand<R> command) {
    requireLock();
    return writer.execute(command);
  }

  private void requireLock() {
    if (!lock.isHeldByCurrentThread()) {
      throw new IllegalStateException("registry change attempted without holding the lock");
    }
  }
}
