package dev.highwater.cli;

import dev.highwater.config.HeapShares;
import dev.highwater.net.OutboundProxy;
import dev.highwater.sink.http.ForwardedPart;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.hc.core5.http.Header;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;
import tools.jackson.databind.JsonNode;

/**
 * A consumer for a pull sink. The calling thread pulls only as many hooks as can be forwarded at
 * once, so that no lease runs out in a queue. Each hook is then forwarded on a thread of its own.
 */
@Command(
    name = "pull",
    description = "Pull a sink's hooks and forward them to an application.",
    footer = {
      "%nA 2xx acknowledges a hook; anything else leaves it to the sink's retries.",
      "Runs until Ctrl-C, and waits while the node or the application is down.",
      "%nExample: pull https://hooks.example.com/pull/default/stripe/app --forward-to 3000"
    })
final class PullCommand implements Callable<Integer> {
  private static final String TOKEN_VARIABLE = "HIGHWATER_PULL_TOKEN";
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);
  private static final Duration MAX_TIMEOUT = Duration.ofMinutes(10);

  /** Above this many characters of running bodies, no more are pulled. Each takes a few bytes. */
  private static final long MAX_HELD_CHARS = HeapShares.PROCESS.heapBytes() / 32;

  private final AtomicLong heldChars = new AtomicLong();
  private final Clock clock;
  private final CountDownLatch stop = new CountDownLatch(1);
  private final CountDownLatch ended = new CountDownLatch(1);
  private volatile boolean isApplicationUp;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private CommandOutput out = new CommandOutput();

  @Parameters(
      paramLabel = "SINK",
      converter = SinkUrl.class,
      description =
          "The sink's URL on the public port, or [TENANT/]SOURCE/SINK for a node at"
              + " localhost:8080.")
  private URI sinkUrl = URI.create("");

  @Option(
      names = "--forward-to",
      required = true,
      paramLabel = "URL",
      description = "The application's URL, or its port on localhost.")
  private URI applicationUrl = URI.create("");

  @Option(
      names = "--forward",
      split = ",",
      paramLabel = "PART",
      converter = Part.class,
      description =
          "Pass on the hook's method, path or query, such as method,path,query. Default: the"
              + " query.")
  private Set<ForwardedPart> parts = Set.of();

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description =
          "File containing the sink's token. Default: the value of " + TOKEN_VARIABLE + ".")
  private @Nullable Path tokenFile;

  @Option(
      names = "--concurrency",
      paramLabel = "N",
      description = "Hooks to forward at once, 1 to 100. Default: ${DEFAULT-VALUE}.")
  private int concurrency = 8;

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      converter = Timeout.class,
      description = "How long the application may take, 1s to 10m. Default: 30s.")
  private Duration timeout = Duration.ofSeconds(30);

  @Option(
      names = {"-H", "--header"},
      paramLabel = "NAME:VALUE",
      description = "Set a header, such as the application's token. Repeatable.")
  private List<Header> headers = List.of();

  PullCommand(Clock clock) {
    this.clock = clock;
  }

  static final class SinkUrl implements ITypeConverter<URI> {
    private static final String NAME = "\\w[\\w.-]*";

    @Override
    public URI convert(String text) {
      String url = text.replaceFirst("/+$", "");
      if (url.matches("(" + NAME + "/){1,2}" + NAME)) {
        boolean hasTenant = url.indexOf('/') != url.lastIndexOf('/');
        return URI.create("http://localhost:8080/pull/" + (hasTenant ? "" : "default/") + url);
      }
      // Assumes http only for this machine: elsewhere a guess could send the token in clear text.
      if (url.matches(
          "((?i)https?://[^?#]+|(localhost|127\\.0\\.0\\.1):\\d+)/pull(/" + NAME + "){3}")) {
        return HookForwarder.parseUrl(url);
      }
      throw new TypeConversionException(
          "expected https://HOST/pull/TENANT/SOURCE/SINK, or [TENANT/]SOURCE/SINK");
    }
  }

  static final class Part implements ITypeConverter<ForwardedPart> {
    @Override
    public ForwardedPart convert(String text) {
      try {
        return ForwardedPart.valueOf(text.strip().toUpperCase(Locale.ROOT));
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(
            "expected method, path or query; the application's URL goes in --forward-to");
      }
    }
  }

  static final class Timeout implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      Duration timeout = TimeParser.duration(text.matches("\\d+") ? text + "s" : text);
      if (timeout == null || timeout.toSeconds() < 1 || timeout.compareTo(MAX_TIMEOUT) > 0) {
        throw new TypeConversionException("expected a duration from 1s to 10m");
      }
      return timeout;
    }
  }

  @Override
  public Integer call() {
    if (concurrency < 1 || concurrency > HookForwarder.MAX_CONNECTIONS) {
      throw new ParameterException(spec.commandLine(), "--concurrency must be 1 to 100");
    }
    // Not HIGHWATER_TOKEN: an operator's token must not go to the public port.
    String token = BearerToken.read(tokenFile, TOKEN_VARIABLE);
    if (token == null || token.isEmpty()) {
      throw new ParameterException(
          spec.commandLine(), "Provide the sink's token with --token-file or " + TOKEN_VARIABLE);
    }
    try (var sink = new PullClient(sinkUrl, token, proxy(), concurrency + 1);
        var application = new HookForwarder(applicationUrl, headers, clock)) {
      Runtime.getRuntime()
          .addShutdownHook(new Thread(() -> finishRunningHooks(sink), "highwater-stop"));
      var free = new Semaphore(concurrency);
      try {
        return run(new PulledHookForwarder(sink, application, parts, timeout, out, clock), free);
      } finally {
        free.acquireUninterruptibly(concurrency);
      }
    } catch (InterruptedException e) {
      return 0;
    } finally {
      ended.countDown();
    }
  }

  private int run(PulledHookForwarder forwarder, Semaphore free) throws InterruptedException {
    forwarder.sink().checkAccess();
    out.note(
        "Forwarding hooks of "
            + sinkUrl
            + " to "
            + HookForwarder.shown(applicationUrl)
            + ". Stop with Ctrl-C.");
    boolean isNodeUp = true;
    while (!out.hasFailed()) {
      free.acquire();
      int room = 1;
      try {
        while (heldChars.get() > MAX_HELD_CHARS && stop.getCount() > 0) {
          pause();
        }
        if (!awaitApplication(forwarder.application())) {
          return 0;
        }
        room += free.drainPermits();
        // After a failure the call returns at once, to show that the node is back.
        JsonNode items = forwarder.sink().pull(room, forwarder.lease(), isNodeUp);
        if (!isNodeUp) {
          out.note("Connected.");
        }
        isNodeUp = true;
        for (JsonNode item : items) {
          room--;
          heldChars.addAndGet(charsOf(item));
          // Virtual threads that load classes together can deadlock, and these are few.
          Thread.ofPlatform()
              .daemon()
              .name("highwater-forward")
              .start(() -> forward(forwarder, item, free));
        }
      } catch (ApiClientException e) {
        if (PullClient.isPermanent(e)) {
          throw e;
        }
        if (isNodeUp) {
          out.note("Retrying. " + e.getMessage());
        }
        isNodeUp = false;
        pause();
      } finally {
        free.release(Math.max(room, 0));
      }
    }
    return 0;
  }

  private void forward(PulledHookForwarder forwarder, JsonNode item, Semaphore free) {
    try {
      if (!forwarder.forward(item) && forwarder.application().connectionProblem() != null) {
        isApplicationUp = false;
        // A call that is already waiting would take the retry.
        forwarder.sink().endWait();
      }
    } finally {
      heldChars.addAndGet(-charsOf(item));
      free.release();
    }
  }

  private static long charsOf(JsonNode item) {
    return item.path("body").asString().length();
  }

  /**
   * Hooks that are not pulled use no attempts, so none are while the application is down.
   *
   * @return false if the command is stopping
   */
  private boolean awaitApplication(HookForwarder application) throws InterruptedException {
    String shown = null;
    while (stop.getCount() > 0) {
      String problem = isApplicationUp ? null : application.connectionProblem();
      if (problem == null) {
        isApplicationUp = true;
        return true;
      }
      if (!problem.equals(shown)) {
        shown = problem;
        out.note("Cannot connect to " + HookForwarder.shown(applicationUrl) + "; " + problem + ".");
      }
      pause();
    }
    return false;
  }

  private void pause() throws InterruptedException {
    var _ = stop.await(RETRY_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Without their acknowledgements, the hooks that are running would be forwarded again. */
  private void finishRunningHooks(PullClient sink) {
    if (ended.getCount() > 0) {
      stop.countDown();
      sink.stopPulling();
      try {
        ended.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** A consumer behind a firewall often reaches the node only through a proxy. */
  private OutboundProxy proxy() {
    String name = sinkUrl.getScheme().toUpperCase(Locale.ROOT) + "_PROXY";
    if (variable(name).isBlank()) {
      return OutboundProxy.NONE;
    }
    String direct = "localhost,127.0.0.1," + variable("NO_PROXY");
    try {
      return OutboundProxy.of(variable(name), "", "", readableHosts(direct, out::note), List.of());
    } catch (IllegalArgumentException e) {
      String message = String.valueOf(e.getMessage());
      throw new ApiClientException(message.replace(OutboundProxy.SETTING + ".url", name), e);
    }
  }

  /** All programs share the variable, so it may have entries in another's notation. */
  static List<String> readableHosts(String list, Consumer<String> notes) {
    List<String> hosts = new ArrayList<>();
    for (String host : list.split("[,\\s]+", -1)) {
      if (OutboundProxy.isNoProxyEntry(host)) {
        hosts.add(host);
      } else {
        notes.accept("Ignoring " + host + " in NO_PROXY, which is not a name, address or range.");
      }
    }
    return hosts;
  }

  private static String variable(String name) {
    return Objects.requireNonNullElse(
        System.getenv(name.toLowerCase(Locale.ROOT)), System.getenv().getOrDefault(name, ""));
  }
}
