package dev.highwater.store;

import java.time.Duration;

/** Holds the whole budget of the nodes that run in this process, until it is closed. */
public record UsedReadBudget(ReadAccount large, ReadAccount small) implements AutoCloseable {
  /** Small reads have a thirty-second of the heap to themselves. */
  public static UsedReadBudget take() {
    return new UsedReadBudget(
        reserve(Long.MAX_VALUE), reserve(Runtime.getRuntime().maxMemory() / 32));
  }

  private static ReadAccount reserve(long bytes) {
    ReadAccount account = ReadBudget.PROCESS.open(Duration.ofMinutes(1));
    var _ =
        ReadBudget.retrying(
            () -> {
              ReadBudget.require(bytes);
              return true;
            });
    return account;
  }

  @Override
  public void close() {
    small.close();
    large.close();
  }
}
