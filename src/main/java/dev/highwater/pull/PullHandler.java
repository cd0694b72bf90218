package dev.highwater.pull;

import dev.highwater.dispatch.PullAddress;
import dev.highwater.dispatch.PullSinks;
import dev.highwater.hook.IngestErrorCode;
import dev.highwater.hook.RawQuery;
import dev.highwater.ingest.NormalizedRequestPath;
import dev.highwater.ingest.ProblemResponse;
import dev.highwater.ingest.tomcat.ClientDisconnects;
import dev.highwater.pull.PullCallCounts.Result;
import dev.highwater.sink.DeliveryOutcome;
import dev.highwater.source.SourceDirectory;
import dev.highwater.store.ReadBudget;
import dev.highwater.store.ReadBudgetExceededException;
import dev.highwater.store.StoreException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.HttpRequestHandler;

/**
 * Serves the calls of pull consumers, each on its request's virtual thread. A caller without the
 * token is refused before its body is read, and uses neither the store nor any limit of intake.
 */
record PullHandler(
    PullSinks sinks,
    SourceDirectory sources,
    LeaseBoard board,
    LeaseWaiter waiter,
    PullItemLoader loader,
    PullCallCounts counts)
    implements HttpRequestHandler {
  private static final Logger log = LoggerFactory.getLogger(PullHandler.class);
  private static final DeliveryOutcome ACKNOWLEDGED = new DeliveryOutcome.Delivered("acknowledged");
  private static final Duration BODY_TIMEOUT = Duration.ofSeconds(30);

  /**
   * How long after its wait a call still looks behind hooks that a filter withholds. A consumer may
   * take an empty response for an empty queue, but gives up on one that never comes.
   */
  private static final Duration MAX_OVERRUN = Duration.ofSeconds(3);

  /** The growing buffer, its copy, the JSON tree, and the leases as text, ids and parameters. */
  private static final long HEAP_PER_BODY_BYTE = 12;

  /** Each look is a call of the board, and passes at least one large hook. */
  private static final int MAX_LOOKS_BEHIND = 8;

  private interface LeaseChange {
    Set<LeaseId> apply(List<LeaseId> leases) throws StoreException;
  }

  @Override
  public void handleRequest(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    try {
      try {
        counts.add(serve(request, response));
      } catch (PullRefusal refusal) {
        counts.add(refusal.result());
        refusal.problem().writeTo(response);
      }
    } catch (PullResponses.SlowClientException e) {
      counts.add(Result.DISCONNECTED);
      throw e;
    } catch (IOException e) {
      counts.add(Result.DISCONNECTED);
      log.debug("Pull consumer disconnected before its response was sent");
    }
  }

  private Result serve(HttpServletRequest request, HttpServletResponse response)
      throws IOException, PullRefusal {
    PullRoute route = PullRoute.parse(NormalizedRequestPath.of(request));
    if (route == null) {
      throw PullRefusal.invalid(
          IngestErrorCode.NOT_FOUND,
          "Pull from /pull/{tenant}/{source}/{sink}, and use /ack, /nack or /extend below it."
              + " The tenant is default unless the source has another.");
    }
    if (!request.getMethod().equals("POST")) {
      throw new PullRefusal(
          ProblemResponse.methodNotAllowed(List.of("POST")), Result.INVALID_REQUEST);
    }
    PullAddress address = route.address();
    PullSinks.Installed sink = authorize(request, address);
    refuseFieldsInQuery(request, route.action());
    try (var _ = ReadBudget.PROCESS.open(ReadBudget.CALLER_WAIT)) {
      PullRequest call = PullRequest.parse(readBody(request, route.action()), route.action());
      return switch (route.action()) {
        case LEASE -> lease(sink, call, request, response);
        case ACK -> change(call, response, leases -> board.end(address, leases, ACKNOWLEDGED));
        case NACK -> {
          DeliveryOutcome failure = call.failure(sink.credentials());
          yield change(call, response, leases -> board.end(address, leases, failure));
        }
        case EXTEND -> {
          Duration duration = call.lease(sink);
          yield change(call, response, leases -> board.extend(address, leases, duration));
        }
      };
    } catch (StoreException e) {
      // The store and the heartbeat log an outage once.
      log.debug("Cannot serve a consumer of sink {}: {}", address, e.getMessage());
      throw PullRefusal.unavailable(
          "The store or the database is unavailable, or this node is stopping.");
    } catch (ReadBudgetExceededException e) {
      throw PullRefusal.unavailable("Other requests are using the memory for bodies.");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw PullRefusal.unavailable("This node is stopping.");
    }
  }

  private PullSinks.Installed authorize(HttpServletRequest request, PullAddress address)
      throws PullRefusal {
    PullSinks.Installed sink = sinks.find(address);
    if (PullTokens.opens(request.getHeader("Authorization"), sink)) {
      return Objects.requireNonNull(sink);
    }
    // A consumer gives up at a 401, so none is sent for a token that may well be right.
    if (!board.isConnected()) {
      throw PullRefusal.unavailable("This node cannot reach the cluster's database.");
    }
    if (sources.isBroken(address.source())) {
      throw PullRefusal.unavailable("The source is unusable until its operator repairs it.");
    }
    throw PullRefusal.invalidToken();
  }

  /** Ignoring {@code ?max=1} would lease more hooks than the consumer expects. */
  private static void refuseFieldsInQuery(HttpServletRequest request, PullRoute.Action action)
      throws PullRefusal {
    String query = request.getQueryString();
    if (query != null && !Collections.disjoint(RawQuery.names(query), action.fields)) {
      throw PullRefusal.invalid("Send the fields in a JSON body, not in the query.");
    }
  }

  private static byte[] readBody(HttpServletRequest request, PullRoute.Action action)
      throws PullRefusal {
    long deadline = System.nanoTime() + BODY_TIMEOUT.toNanos();
    var body = new ByteArrayOutputStream();
    byte[] buffer = new byte[4096];
    try {
      InputStream in = request.getInputStream();
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        body.write(buffer, 0, read);
        if (body.size() > action.maxBodyBytes()) {
          throw PullRefusal.invalid(
              "The body may have at most " + action.maxBodyBytes() + " bytes.");
        }
        ReadBudget.require(HEAP_PER_BODY_BYTE * body.size());
        if (System.nanoTime() - deadline > 0) {
          throw new IOException("the body is too slow");
        }
      }
    } catch (IOException e) {
      throw PullRefusal.invalid(IngestErrorCode.BODY_READ_FAILED, "Send the whole request again.");
    }
    return body.toByteArray();
  }

  private Result lease(
      PullSinks.Installed sink,
      PullRequest call,
      HttpServletRequest request,
      HttpServletResponse response)
      throws IOException, PullRefusal, StoreException, InterruptedException {
    PullAddress address = sink.address();
    Duration duration = call.lease(sink);
    var demand =
        new LeaseBoard.Demand(
            call.max(), PullItemLoader.MAX_BYTES, duration, sink.settings().maxLease());
    long deadline = System.nanoTime() + call.waitTime().toNanos();
    var caller =
        new LeaseWaiter.Caller() {
          @Override
          public boolean isPresent() throws PullRefusal {
            authorize(request, address);
            return !ClientDisconnects.isGone(request);
          }

          // Dispatch withdraws the offers of a paused sink, but not at once.
          @Override
          public List<Lease> tryLease() throws StoreException {
            return sink.stats().isPaused() ? List.of() : board.lease(address, demand);
          }
        };
    do {
      List<Lease> leases = waiter.await(address, deadline, caller);
      if (leases.isEmpty()) {
        break;
      }
      try {
        if (send(leases, address, duration, ReadBudget.CALLER_WAIT, request, response)) {
          return Result.LEASED;
        }
      } catch (ReadBudgetExceededException shortage) {
        if (!sendThoseBehind(leases, caller, address, duration, request, response)) {
          throw shortage;
        }
        return Result.LEASED;
      }
    } while (System.nanoTime() - deadline < MAX_OVERRUN.toNanos() && caller.isPresent());
    PullResponses.writeItems(response, List.of(), duration, () -> {});
    return Result.EMPTY;
  }

  /**
   * Keeps the leases that lack memory for a moment, so that the board hands out later hooks.
   *
   * @return false if none of those could be sent either
   */
  private boolean sendThoseBehind(
      List<Lease> large,
      LeaseWaiter.Caller caller,
      PullAddress address,
      Duration duration,
      HttpServletRequest request,
      HttpServletResponse response)
      throws IOException, PullRefusal, StoreException {
    List<Lease> kept = new ArrayList<>(large);
    try {
      for (int i = 0; i < MAX_LOOKS_BEHIND; i++) {
        List<Lease> next = caller.tryLease();
        if (next.isEmpty()) {
          return false;
        }
        try {
          if (send(next, address, duration, Duration.ZERO, request, response)) {
            return true;
          }
        } catch (ReadBudgetExceededException e) {
          kept.addAll(next);
        }
      }
      return false;
    } finally {
      release(address, kept);
    }
  }

  /**
   * Returns false, having sent nothing, if none of the leases yields an item.
   *
   * @throws ReadBudgetExceededException if none fits the memory; the caller must release them
   */
  private boolean send(
      List<Lease> leases,
      PullAddress address,
      Duration duration,
      Duration memoryWait,
      HttpServletRequest request,
      HttpServletResponse response)
      throws IOException, PullRefusal, StoreException {
    var timer = new LeaseTimer(board, address, leases, duration);
    try (var _ = ReadBudget.PROCESS.open(memoryWait)) {
      // The sink may have been changed during the wait.
      List<PullItem> items = loader.load(authorize(request, address), leases, timer);
      if (!items.isEmpty()) {
        PullResponses.writeItems(response, items, duration, timer::restartIfPaused);
      }
      return !items.isEmpty();
    } catch (PullResponses.SlowClientException | PullResponses.AbortedResponseException e) {
      // These leases expire and count, or the same hooks would block the same consumer for ever.
      timer.restartIfPaused();
      throw e;
    } catch (ReadBudgetExceededException e) {
      throw e;
    } catch (IOException | PullRefusal | StoreException | RuntimeException e) {
      release(address, leases);
      throw e;
    }
  }

  private void release(PullAddress address, List<Lease> leases) {
    try {
      board.release(address, leases.stream().map(Lease::id).toList());
    } catch (StoreException e) {
      log.debug("Unsent leases of sink {} are left to expire: {}", address, e.getMessage());
    }
  }

  private static Result change(PullRequest call, HttpServletResponse response, LeaseChange change)
      throws IOException, PullRefusal, StoreException {
    Set<String> stale = new LinkedHashSet<>(call.leases());
    List<LeaseId> leases = new ArrayList<>(stale.size());
    for (String text : stale) {
      LeaseId id = LeaseId.parse(text);
      if (id != null) {
        leases.add(id);
      }
    }
    Set<LeaseId> applied = change.apply(leases);
    applied.forEach(id -> stale.remove(id.toString()));
    PullResponses.writeApplied(response, applied.size(), stale);
    return stale.isEmpty() ? Result.APPLIED : Result.STALE;
  }
}
