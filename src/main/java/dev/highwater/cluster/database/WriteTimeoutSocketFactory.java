package dev.highwater.cluster.database;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import javax.net.SocketFactory;

/**
 * Creates sockets whose read timeout also limits writes. Otherwise a large write to a server that
 * has vanished blocks until TCP gives up, after about 15 minutes. {@code Connection.abort} is no
 * substitute: closing a TLS socket waits for the blocked write.
 *
 * <p>Public because the driver instantiates it by name.
 */
public final class WriteTimeoutSocketFactory extends SocketFactory {
  private static final int MAX_BYTES_PER_WRITE = 64 * 1024;
  private static final int POLL_MILLIS = 500;

  @Override
  public Socket createSocket() {
    return new WriteTimeoutSocket();
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    throw unsupported();
  }

  @Override
  public Socket createSocket(InetAddress host, int port) throws IOException {
    throw unsupported();
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress local, int localPort)
      throws IOException {
    throw unsupported();
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort)
      throws IOException {
    throw unsupported();
  }

  private static SocketException unsupported() {
    return new SocketException("only unconnected sockets are created; the driver connects them");
  }

  /** One thread writes at a time. A virtual thread watches until the socket is closed. */
  private static final class WriteTimeoutSocket extends Socket {
    /** Odd during a write. */
    private final AtomicLong progress = new AtomicLong();

    @Override
    public void connect(SocketAddress address, int timeout) throws IOException {
      super.connect(address, timeout);
      Thread.ofVirtual().name("highwater-database-watchdog").start(this::closeWhenStalled);
    }

    private void closeWhenStalled() {
      try {
        long stalledMillis = 0;
        while (!isClosed()) {
          long before = progress.get();
          LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
          stalledMillis =
              before % 2 == 1 && before == progress.get() ? stalledMillis + POLL_MILLIS : 0;
          int timeout = getSoTimeout();
          if (timeout > 0 && stalledMillis >= timeout) {
            close();
          }
        }
      } catch (IOException e) {
        // Its user closed it in the meantime.
      }
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
      return new FilterOutputStream(super.getOutputStream()) {
        @Override
        public void write(int value) throws IOException {
          write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
          for (int done = 0; done < length; done += MAX_BYTES_PER_WRITE) {
            progress.incrementAndGet();
            try {
              out.write(bytes, offset + done, Math.min(MAX_BYTES_PER_WRITE, length - done));
            } finally {
              progress.incrementAndGet();
            }
          }
        }
      };
    }
  }
}
