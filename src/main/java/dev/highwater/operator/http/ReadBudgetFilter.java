package dev.highwater.operator.http;

import dev.highwater.store.ReadBudget;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import java.time.Duration;
import java.util.OptionalLong;
import org.apache.coyote.CloseNowException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Charges every request to the {@link ReadBudget} until its response is sent. A slow client may
 * take as long as it likes while nobody else needs its memory; otherwise it is cut off after a
 * while.
 */
public final class ReadBudgetFilter extends HttpFilter {

  private static final long serialVersionUID = 1L;
  private static final Logger log = LoggerFactory.getLogger(ReadBudgetFilter.class);

  public static final Duration SLOW_CLIENT_GRACE = Duration.ofSeconds(20);

  /** The grace is checked before each chunk. Tomcat ends a write that stalls completely. */
  private static final int CHUNK_BYTES = 16 * 1024;

  private final transient ReadBudget budget;
  private final Duration grace;

  public ReadBudgetFilter(ReadBudget budget, Duration grace) {
    this.budget = budget;
    this.grace = grace;
  }

  @Override
  protected void doFilter(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    try (var _ = budget.open(ReadBudget.CALLER_WAIT)) {
      chain.doFilter(
          request,
          new HttpServletResponseWrapper(response) {
            private @Nullable YieldingStream stream;

            @Override
            public ServletOutputStream getOutputStream() throws IOException {
              if (stream == null) {
                stream = new YieldingStream(super.getOutputStream());
              }
              return stream;
            }
          });
    }
  }

  /**
   * Whether this filter ended a response. Rethrow such a failure, so that the connection closes.
   */
  public static boolean isCutOff(IOException failure) {
    return failure instanceof CloseNowException;
  }

  private final class YieldingStream extends ServletOutputStream {

    private final ServletOutputStream out;

    /** Time before the first chunk, as for the audit entry's fsync, is not the client's. */
    private OptionalLong beganAt = OptionalLong.empty();

    YieldingStream(ServletOutputStream out) {
      this.out = out;
    }

    @Override
    public void write(int value) throws IOException {
      out.write(value);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      for (int sent = 0; sent < length; sent += CHUNK_BYTES) {
        if (beganAt.isEmpty()) {
          beganAt = OptionalLong.of(System.nanoTime());
        } else if (System.nanoTime() - beganAt.getAsLong() >= grace.toNanos()
            && ReadBudget.isBlockingOthersAfter(grace)) {
          log.info(
              "Ended a download that was slower than {} s, because other readers need its memory",
              grace.toSeconds());
          throw new CloseNowException("other readers need the memory of this download");
        }
        out.write(bytes, from + sent, Math.min(CHUNK_BYTES, length - sent));
      }
    }

    @Override
    public void flush() throws IOException {
      out.flush();
    }

    @Override
    public void close() throws IOException {
      out.close();
    }

    @Override
    public boolean isReady() {
      return out.isReady();
    }

    @Override
    public void setWriteListener(WriteListener listener) {
      out.setWriteListener(listener);
    }
  }
}
