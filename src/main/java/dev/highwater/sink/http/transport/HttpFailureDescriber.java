package dev.highwater.sink.http.transport;

import dev.highwater.sink.ConnectionErrors;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.apache.hc.client5.http.ClientProtocolException;
import org.apache.hc.client5.http.ConnectTimeoutException;
import org.apache.hc.core5.http.ConnectionClosedException;
import org.apache.hc.core5.http.HttpStreamResetException;
import org.apache.hc.core5.http.MalformedChunkCodingException;
import org.apache.hc.core5.http.MessageConstraintException;
import org.apache.hc.core5.http.NoHttpResponseException;
import org.apache.hc.core5.http.TruncatedChunkException;
import org.apache.hc.core5.http2.H2ConnectionException;
import org.apache.hc.core5.http2.H2StreamResetException;

/**
 * Describes why an exchange got no response. Client messages are never quoted, because they hold
 * host names and response lines.
 */
public final class HttpFailureDescriber {
  private HttpFailureDescriber() {}

  public static String describe(IOException e, Duration timeout, Duration connectTimeout) {
    return switch (e) {
      case ProxyException proxy -> String.valueOf(proxy.getMessage());
      case ConnectTimeoutException connect ->
          "connect " + ConnectionErrors.timedOut(connectTimeout);
      case SocketTimeoutException slow -> ConnectionErrors.timedOut(timeout);
      case Exchange.IncompleteUploadException early ->
          "the server responded with 2xx but closed before the body was sent";
      case NoHttpResponseException none -> "closed without a response";
      case TruncatedChunkException cut -> "truncated response";
      case MalformedChunkCodingException junk -> "not a valid HTTP response";
      case ConnectionClosedException cut -> "truncated response";
      case Http2Connection.GoAwayException end ->
          "the server ended the connection (" + end.code() + ")";
      case Http2Transport.LargeHeadException large ->
          (large.getCause() instanceof H2StreamResetException reset
                  ? describe(reset, timeout, connectTimeout)
                  : "the server ended the connection")
              + ", perhaps because the request's headers are too large";
      case H2StreamResetException reset -> "the server reset the stream (" + reset.getCode() + ")";
      case HttpStreamResetException reset -> "the stream was reset";
      case H2ConnectionException junk -> "not valid HTTP/2";
      case MessageConstraintException large -> "the response headers are too large";
      case ClientProtocolException junk -> "not a valid HTTP response";
      default -> ConnectionErrors.describe(e);
    };
  }

  /** Whether no request was sent, for lack of a connection. */
  public static boolean failedToConnect(IOException e) {
    return e instanceof ProxyException
        || e instanceof ConnectTimeoutException
        || ConnectionErrors.failedToConnect(e);
  }

  /** Whether the server is up, and seems to refuse only this request. */
  public static boolean isRefusal(IOException e) {
    return e instanceof Http2Transport.LargeHeadException;
  }
}
