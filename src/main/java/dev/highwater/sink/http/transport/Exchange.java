package dev.highwater.sink.http.transport;

import dev.highwater.sink.ResponseLatch;
import dev.highwater.sink.http.transport.ResponseLimit.BodyUse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.hc.client5.http.ClientProtocolException;
import org.apache.hc.core5.concurrent.ComplexCancellable;
import org.apache.hc.core5.http.ConnectionClosedException;
import org.apache.hc.core5.http.EntityDetails;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.HttpStreamResetException;
import org.apache.hc.core5.http.NoHttpResponseException;
import org.apache.hc.core5.http.ProtocolException;
import org.apache.hc.core5.http.impl.BasicEntityDetails;
import org.apache.hc.core5.http.message.MessageSupport;
import org.apache.hc.core5.http.nio.AsyncClientExchangeHandler;
import org.apache.hc.core5.http.nio.CapacityChannel;
import org.apache.hc.core5.http.nio.DataStreamChannel;
import org.apache.hc.core5.http.nio.RequestChannel;
import org.apache.hc.core5.http.nio.command.RequestExecutionCommand;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.apache.hc.core5.http2.H2Error;
import org.apache.hc.core5.http2.H2StreamResetException;
import org.apache.hc.core5.reactor.Command;
import org.jspecify.annotations.Nullable;

/**
 * One request and its response, over either protocol.
 *
 * <p>The caller's thread creates it and waits in {@link #await}. The I/O thread calls the handler
 * methods and owns the fields that are not volatile, final or guarded. The first completion of
 * {@code result} wins.
 */
final class Exchange implements AsyncClientExchangeHandler {
  static final int MAX_INTERIM_RESPONSES = 16;

  /** An error status has decided the outcome, so a slow or missing body is not awaited. */
  private static final Duration ERROR_BODY_TIMEOUT = Duration.ofMillis(500);

  /** An echo may escape every byte of the body, which takes six in JSON or HTML. */
  private static final int ECHOED_BYTES_PER_BYTE = 8;

  /** The server responded with a 2xx, but cannot have received the whole body. */
  static final class IncompleteUploadException extends IOException {
    private IncompleteUploadException() {
      super("the request body was not sent completely");
    }
  }

  private final Connection connection;
  private final HttpRequest request;
  private final ResponseLimit limit;

  /**
   * How much of a success is read and discarded. A server may read the request only as fast as it
   * can echo it, and closing the connection would discard what it has not read.
   */
  private final long maxDiscardedBytes;

  private final ComplexCancellable stream = new ComplexCancellable();
  private final CompletableFuture<Response.Ending> result = new CompletableFuture<>();

  /** Opens with the result, or earlier with an error status. */
  private final ResponseLatch decided = new ResponseLatch();

  /** Thread-safe. */
  private final ByteArrayOutputStream kept = new ByteArrayOutputStream(0);

  /** The unsent part of the body; null if there is none, or it is no longer to be sent. */
  private volatile @Nullable ByteBuffer upload;

  private volatile @Nullable HttpResponse head;
  private volatile boolean mayBeProcessed;
  private volatile boolean finished;
  private boolean uploaded;
  private boolean responded;

  /** Set once the response has been read as far as needed. */
  private Response.@Nullable Ending ending;

  private int interimResponses;
  private long bytesRead;

  Exchange(
      Connection connection, HttpRequest request, byte @Nullable [] body, ResponseLimit limit) {
    this.connection = connection;
    this.request = request;
    this.limit = limit;
    this.maxDiscardedBytes =
        limit.maxBytes() + (body == null ? 0L : (long) ECHOED_BYTES_PER_BYTE * body.length);
    this.uploaded = body == null || body.length == 0;
    this.upload = body == null || body.length == 0 ? null : ByteBuffer.wrap(body);
  }

  Command command() {
    return new RequestExecutionCommand(this, null, stream, HttpCoreContext.create());
  }

  /** If false after a failure, the request can be sent again without being processed twice. */
  boolean mayBeProcessed() {
    return mayBeProcessed;
  }

  /** Whether the failure says that the server declined the stream unprocessed (RFC 9113, 8.7). */
  boolean isDeclinedBy(IOException failure) {
    return head == null
        && failure instanceof H2StreamResetException reset
        && reset.getCode() == H2Error.REFUSED_STREAM.getCode();
  }

  /** Whether the request and the response were both transferred to their end. */
  boolean isFinished() {
    return finished;
  }

  /** Waits for the response. Unless that is complete, an HTTP/2 stream is reset afterwards. */
  Response await(Deadline deadline) throws IOException, TimeoutException, InterruptedException {
    try {
      if (!decided.await(deadline.nanos())) {
        if (isJudged()) {
          return response(Response.Ending.PARTIAL);
        }
        throw new TimeoutException();
      }
      return response(awaitBody(deadline));
    } catch (ExecutionException e) {
      throw translate(e.getCause());
    } finally {
      if (!result.isDone()) {
        cancel();
        stream.cancel();
      }
    }
  }

  private Response.Ending awaitBody(Deadline deadline)
      throws ExecutionException, InterruptedException {
    try {
      return result.get(
          Math.min(ERROR_BODY_TIMEOUT.toNanos(), deadline.remainingNanos()), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      return Response.Ending.PARTIAL;
    }
  }

  private Response response(Response.Ending end) {
    return new Response(request, Objects.requireNonNull(head), kept.toByteArray(), end);
  }

  private IOException translate(@Nullable Throwable reported) {
    // HttpCore reports only the close that followed a failure.
    Exception broken = connection.failure();
    Throwable cause =
        reported instanceof ConnectionClosedException && broken != null ? broken : reported;
    return switch (cause) {
      case ConnectionClosedException _ when head == null -> new NoHttpResponseException("closed");
      case IOException e when Connection.isSocketFailure(e) -> new SocketException("lost");
      case IOException known -> known;
      case HttpException junk -> new ClientProtocolException(junk);
      case null, default -> new ConnectionClosedException();
    };
  }

  /** Whether an error status has settled the outcome. */
  private boolean isRefused() {
    HttpResponse response = head;
    return limit.bodyUse() != BodyUse.ALWAYS
        && response != null
        && !limit.accepts().test(response.getCode());
  }

  /** Whether a response has begun whose start the caller wants even without its end. */
  private boolean isJudged() {
    return limit.bodyUse() == BodyUse.JUDGED && head != null;
  }

  @Override
  public void produceRequest(RequestChannel channel, HttpContext context)
      throws HttpException, IOException {
    // Set first: a caller that gives up now must not take the request for unsent.
    mayBeProcessed = true;
    ByteBuffer body = upload;
    if (result.isDone()) {
      throw new ProtocolException("the caller has given up");
    }
    connection.onStart(this);
    channel.sendRequest(
        request, body == null ? null : new BasicEntityDetails(body.remaining(), null), context);
  }

  @Override
  public int available() {
    ByteBuffer rest = upload;
    return rest == null ? 0 : Math.max(1, rest.remaining());
  }

  @Override
  public void produce(DataStreamChannel channel) throws IOException {
    ByteBuffer rest = upload;
    if (rest != null && connection.write(rest, channel)) {
      upload = null;
      uploaded = true;
      completeIfDone();
    }
  }

  @Override
  public void consumeInformation(HttpResponse response, HttpContext context) throws HttpException {
    if (++interimResponses > MAX_INTERIM_RESPONSES) {
      throw new ProtocolException("too many interim responses");
    }
  }

  @Override
  public void consumeResponse(
      HttpResponse response, @Nullable EntityDetails entity, HttpContext context)
      throws IOException {
    head = response;
    if (entity == null) {
      streamEnd(null);
    } else if (isRefused()) {
      decided.open();
    } else if (!keepsBody() && declaredLength(response) > maxDiscardedBytes) {
      skipRest();
    }
  }

  /** The status of a success decides, however long its body is. */
  private void skipRest() {
    ending = Response.Ending.PARTIAL;
    completeIfDone();
  }

  private static long declaredLength(HttpResponse response) {
    Header length = response.getFirstHeader(HttpHeaders.CONTENT_LENGTH);
    try {
      return length == null || response.containsHeader(HttpHeaders.TRANSFER_ENCODING)
          ? -1
          : Long.parseLong(length.getValue());
    } catch (NumberFormatException e) {
      return -1;
    }
  }

  @Override
  public void updateCapacity(CapacityChannel channel) throws IOException {
    if (ending == null) {
      channel.update(limit.maxBytes());
    }
  }

  @Override
  public void consume(ByteBuffer piece) throws IOException {
    bytesRead += piece.remaining();
    if (keepsBody()) {
      byte[] bytes = new byte[Math.min(piece.remaining(), limit.keptBytes() - kept.size())];
      piece.get(bytes);
      kept.writeBytes(bytes);
    }
    piece.position(piece.limit());
    if (ending == null && keepsBody() && bytesRead > limit.maxBytes()) {
      complete(Response.Ending.TOO_LONG);
    } else if (ending == null && bytesRead > maxDiscardedBytes) {
      skipRest();
    }
    resetIfDecided();
  }

  private boolean keepsBody() {
    return limit.bodyUse() != BodyUse.ON_ERROR || isRefused();
  }

  @Override
  public void streamEnd(@Nullable List<? extends Header> trailers) throws IOException {
    if (ending == null) {
      boolean cut = (keepsBody() && bytesRead > kept.size()) || (isJudged() && endsEarly());
      ending = cut ? Response.Ending.PARTIAL : Response.Ending.COMPLETE;
      responded = true;
    }
    if (!uploaded && !limit.accepts().test(Objects.requireNonNull(head).getCode())) {
      complete(ending);
      resetIfDecided();
    }
    completeIfDone();
  }

  /** HttpCore does not compare an HTTP/2 body with its declared length (RFC 9113, 8.1.1). */
  private boolean endsEarly() {
    HttpResponse response = Objects.requireNonNull(head);
    return MessageSupport.canResponseHaveBody(request.getMethod(), response)
        && bytesRead < declaredLength(response);
  }

  /** Otherwise the stream would stay open for as long as the server likes. */
  private void resetIfDecided() throws HttpStreamResetException {
    if (result.isDone()) {
      throw new HttpStreamResetException("the rest is not needed");
    }
  }

  /** A server may confirm first and read afterwards, so a 2xx waits for the end of the upload. */
  private void completeIfDone() {
    if (ending != null && uploaded) {
      finished = responded;
      complete(ending);
    }
  }

  private void complete(Response.Ending end) {
    upload = null;
    result.complete(end);
    decided.open();
  }

  private void fail(Exception cause) {
    upload = null;
    result.completeExceptionally(cause);
    decided.open();
  }

  @Override
  public void failed(Exception cause) {
    if (isRefused() || (isJudged() && ending == null)) {
      complete(Response.Ending.PARTIAL);
    } else if (ending == null) {
      fail(cause);
    } else if (cause instanceof H2StreamResetException reset
        && (reset.getCode() == H2Error.NO_ERROR.getCode()
            || reset.getCode() == H2Error.CANCEL.getCode())) {
      // The server has declined the rest of the body (RFC 9113, 8.1).
      complete(ending);
    } else {
      fail(new IncompleteUploadException());
    }
  }

  /** The server has promised not to process the request. */
  void failAsUnprocessed() {
    if (head == null) {
      mayBeProcessed = false;
      cancel();
    }
  }

  @Override
  public void cancel() {
    fail(new ConnectionClosedException());
  }

  /** Always called last, however the connection ends. */
  @Override
  public void releaseResources() {
    connection.onEnd(this);
    if (result.isDone()) {
      return;
    }
    if (ending != null && connection instanceof Http2Connection) {
      // Without an earlier failure, that too is a server that declines the rest.
      complete(ending);
    } else {
      failed(new ConnectionClosedException());
    }
  }
}
