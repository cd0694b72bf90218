package dev.highwater.retention.objectstore;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Limits the read rate, to leave disk and network bandwidth to hooks. Runs a callback between reads
 * for work that cannot wait until a large file ends. Not thread-safe.
 */
public final class TransferBandwidthLimiter {
  private static final int CHUNK = 64 * 1024;
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final long bytesPerSecond;
  private final ReadCallback callback;
  private long nextReadNanos = System.nanoTime();

  /** Runs between reads; throws to abort the transfer. */
  @FunctionalInterface
  public interface ReadCallback {
    void afterRead() throws IOException;
  }

  public TransferBandwidthLimiter(long bytesPerSecond, ReadCallback callback) {
    this.bytesPerSecond = bytesPerSecond;
    this.callback = callback;
  }

  public InputStream wrap(InputStream in) {
    return new ThrottledStream(in, true);
  }

  /** Runs the callback, but does not count the bytes: for those that are read again to be sent. */
  public InputStream watch(InputStream in) {
    return new ThrottledStream(in, false);
  }

  private void acquire(int bytes) throws IOException {
    nextReadNanos =
        Math.max(nextReadNanos, System.nanoTime() - SECOND / 10) + bytes * SECOND / bytesPerSecond;
    long waitNanos = nextReadNanos - System.nanoTime();
    while (waitNanos > 0) {
      LockSupport.parkNanos(this, waitNanos);
      if (Thread.currentThread().isInterrupted()) {
        throw new InterruptedIOException("the node is stopping");
      }
      waitNanos = nextReadNanos - System.nanoTime();
    }
    callback.afterRead();
  }

  private final class ThrottledStream extends FilterInputStream {
    private final boolean isCounted;

    ThrottledStream(InputStream in, boolean isCounted) {
      super(in);
      this.isCounted = isCounted;
    }

    @Override
    public int read() throws IOException {
      int read = in.read();
      acquire(isCounted ? 1 : 0);
      return read;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
      int read = in.read(bytes, from, Math.min(CHUNK, length));
      if (read > 0) {
        acquire(isCounted ? read : 0);
      }
      return read;
    }
  }
}
