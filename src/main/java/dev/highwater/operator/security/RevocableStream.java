package dev.highwater.operator.security;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import org.apache.coyote.CloseNowException;

/** Closes the connection of a download once its caller's token is revoked. */
final class RevocableStream extends FilterOutputStream {

  private static final int CHUNK_BYTES = 16 * 1024;

  private final SessionCheck token;

  RevocableStream(OutputStream out, SessionCheck token) {
    super(out);
    this.token = token;
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    for (int sent = 0; sent < length; sent += CHUNK_BYTES) {
      check();
      out.write(bytes, from + sent, Math.min(CHUNK_BYTES, length - sent));
    }
  }

  @Override
  public void flush() throws IOException {
    check();
    out.flush();
  }

  private void check() throws IOException {
    if (!token.isValid()) {
      throw new CloseNowException("the token of this download was revoked");
    }
  }
}
