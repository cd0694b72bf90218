package dev.highwater.cli;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.hc.core5.io.Closer;

/**
 * Fails a read that gets nothing for a while. The JDK's client has no such timeout, and a limit on
 * the whole body would fail a large one on a slow link. One thread reads; the common pool closes.
 */
final class IdleTimeoutStream extends FilterInputStream {

  private final Duration timeout;

  IdleTimeoutStream(InputStream body, Duration timeout) {
    super(body);
    this.timeout = timeout;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    var deadline =
        new CompletableFuture<Boolean>()
            .completeOnTimeout(true, timeout.toMillis(), TimeUnit.MILLISECONDS);
    var _ = deadline.thenAccept(this::closeIf);
    try {
      return in.read(buffer, offset, length);
    } catch (IOException e) {
      throw deadline.isDone() ? new HttpTimeoutException("the response has stalled") : e;
    } finally {
      deadline.complete(false);
    }
  }

  private void closeIf(boolean isLate) {
    if (isLate) {
      Closer.closeQuietly(in);
    }
  }
}
