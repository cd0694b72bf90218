package dev.highwater.ingest.tomcat;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.highwater.config.HeapShares;
import dev.highwater.config.HeapShares.Use;
import dev.highwater.ingest.ClientAddressResolver;
import dev.highwater.ingest.IngestObserver;
import dev.highwater.ingest.IntakeProperties;
import dev.highwater.ingest.ServerRefusals;
import dev.highwater.net.OpenFileLimit;
import java.util.Set;
import org.apache.catalina.Context;
import org.apache.catalina.connector.Connector;
import org.apache.catalina.core.StandardHost;
import org.apache.coyote.ContinueResponseTiming;
import org.apache.coyote.UpgradeProtocol;
import org.apache.coyote.http2.Http2Protocol;
import org.apache.tomcat.util.buf.EncodedSolidusHandling;
import org.apache.tomcat.util.descriptor.web.ErrorPage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;

/**
 * Applies the Tomcat settings that the public port depends on for correctness. Tunable settings are
 * in {@code application.yml}. The operator port has its own server.
 */
public final class PublicPortCustomizer
    implements WebServerFactoryCustomizer<TomcatServletWebServerFactory> {
  private static final Logger log = LoggerFactory.getLogger(PublicPortCustomizer.class);

  /** How much of a rejected body Tomcat discards to keep the connection open. */
  private static final int MAX_SWALLOW_BYTES = 64 * 1024;

  /**
   * Heap used by a connection that is receiving a request. Measured with 2,048 plain and 800 TLS
   * connections: 125 KiB with TLS at a header limit of 16 KiB. The limit of 32 KiB adds 16 KiB.
   */
  private static final int BYTES_PER_CONNECTION = 128 * 1024;

  /** Each costs a file descriptor and its kernel buffer, but no buffer on the heap. */
  private static final int MAX_WAITING_CONNECTIONS = 8192;

  /** Lower than for HTTP/1.1, because {@link HeaderMemoryBudget} does not count streams. */
  private static final int MAX_HTTP2_HEADERS = 256;

  private static final int SMALL_DATA_FRAME_BYTES = 21;
  private static final int MAX_CHUNK_EXTENSION_BYTES = 1024;
  private static final int MAX_TRAILER_BYTES = 4096;

  private final IntakeProperties properties;
  private final KeepAliveShutdownFlag shutdownFlag;
  private final IngestObserver observer;
  private final ServerRefusals refusals;
  private volatile @Nullable PublicNioEndpoint endpoint;

  public PublicPortCustomizer(
      IntakeProperties properties,
      KeepAliveShutdownFlag shutdownFlag,
      IngestObserver observer,
      ServerRefusals refusals) {
    this.properties = properties;
    this.shutdownFlag = shutdownFlag;
    this.observer = observer;
    this.refusals = refusals;
  }

  @Override
  public void customize(TomcatServletWebServerFactory factory) {
    factory.setProtocol(HeaderLimitingHttp11Protocol.class.getName());
    factory.addEngineValves(
        new PublicPortValve(shutdownFlag, () -> requireNonNull(endpoint), observer, refusals));
    factory.addConnectorCustomizers(this::customizeConnector);
    factory.addContextCustomizers(this::customizeContext);
  }

  private void customizeConnector(Connector connector) {
    connector.setAllowTrace(false);
    // An encoded slash stays encoded, so it matches no source name.
    connector.setEncodedSolidusHandling(EncodedSolidusHandling.PASS_THROUGH.getValue());
    connector.setEncodedReverseSolidusHandling(EncodedSolidusHandling.PASS_THROUGH.getValue());
    if (!(connector.getProtocolHandler() instanceof HeaderLimitingHttp11Protocol http)) {
      throw new IllegalStateException("the public port requires its own protocol handler");
    }
    // Send no 100 Continue for a request that is rejected unread.
    http.setContinueResponseTiming(ContinueResponseTiming.ON_REQUEST_BODY_READ.toString());
    http.setDisableUploadTimeout(false);
    http.setConnectionUploadTimeout((int) properties.effectiveReadTimeout().toMillis());
    http.setMaxSwallowSize(MAX_SWALLOW_BYTES);
    http.setMaxExtensionSize(MAX_CHUNK_EXTENSION_BYTES);
    http.setMaxTrailerSize(MAX_TRAILER_BYTES);
    for (UpgradeProtocol upgrade : http.findUpgradeProtocols()) {
      if (upgrade instanceof Http2Protocol http2) {
        http.endpoint().paceStreams();
        http2.setMaxHeaderCount(MAX_HTTP2_HEADERS);
        // Tomcat would close the connection over a few short writes. Each DATA frame earns 20, and
        // costs this threshold divided by its size, so only nearly empty ones now add up.
        http2.setOverheadDataThreshold(SMALL_DATA_FRAME_BYTES);
        http2.setStreamReadTimeout(
            Math.max(http2.getStreamReadTimeout(), http.getConnectionUploadTimeout()));
        // Otherwise slow bodies would keep the other streams of their connection waiting.
        http2.setMaxConcurrentStreamExecution((int) http2.getMaxConcurrentStreams());
      }
    }
    boundConnections(http, HeapShares.PROCESS.heapBytes());
    // Port 0 is that of --check, whose trial node must not accept real hooks.
    InheritedSocket inherited = connector.getPort() > 0 ? InheritedSocket.find() : null;
    if (inherited != null) {
      inherited.checkAgainst(http.getAddress(), connector.getPort());
      log.info("Using the socket from systemd, {}: connections wait during a restart", inherited);
    }
    http.endpoint().configure(properties.headerTimeout(), clientLimits(http), inherited);
    http.endpoint().reportRefusedCertificates(refusals);
    endpoint = http.endpoint();
  }

  private ClientConnectionLimiter clientLimits(HeaderLimitingHttp11Protocol http) {
    int total = http.getMaxConnections();
    return new ClientConnectionLimiter(
        new ClientAddressResolver(properties.trustedRanges()),
        requireNonNullElse(properties.maxConnectionsPerClient(), Math.max(1, total / 2)),
        Math.min(MAX_WAITING_CONNECTIONS, OpenFileLimit.PROCESS.waitingConnections()));
  }

  /** No other limit covers the buffers and descriptors of connections. */
  private static void boundConnections(HeaderLimitingHttp11Protocol http, long heap) {
    int configured = http.getMaxConnections();
    int fitting = maxConnectionsFor(heap);
    if (configured < 0 || configured > fitting) {
      http.setMaxConnections(fitting);
      log.info(
          "server.tomcat.max-connections is {}, but {} is used to fit the heap of {} MB (-Xmx)",
          configured,
          fitting,
          heap >> 20);
    }
    OpenFileLimit files = OpenFileLimit.PROCESS;
    if (http.getMaxConnections() > files.publicConnections()) {
      http.setMaxConnections(files.publicConnections());
      log.warn(
          "The limit on open files is {} (ulimit -n), so the port for hooks serves {}"
              + " connections at a time",
          files.max(),
          files.publicConnections());
    }
  }

  static int maxConnectionsFor(long heap) {
    return Math.clamp(
        new HeapShares(heap).of(Use.PUBLIC_CONNECTIONS) / BYTES_PER_CONNECTION,
        1,
        Integer.MAX_VALUE);
  }

  /** Whether the listening socket outlives this process, so that a stop refuses nobody. */
  public boolean isSocketInherited() {
    PublicNioEndpoint current = endpoint;
    return current != null && current.isSocketInherited();
  }

  /** How many connections the port serves at a time; 0 until the web server has been created. */
  public int maxConnections() {
    PublicNioEndpoint created = endpoint;
    return created == null ? 0 : created.getMaxConnections();
  }

  /** Null until the web server has been created. */
  @Nullable PublicNioEndpoint endpoint() {
    return endpoint;
  }

  private void customizeContext(Context context) {
    // There are no sessions, and parsing cookies to find one refuses a request with too many.
    context.addServletContainerInitializer(
        (_, servlets) -> servlets.setSessionTrackingModes(Set.of()), null);
    // No error page: an error would be dispatched through the framework again.
    for (ErrorPage page : context.findErrorPages()) {
      context.removeErrorPage(page);
    }
    if (context.getParent() instanceof StandardHost host) {
      host.setErrorReportValveClass("");
      host.getPipeline().addValve(new ProblemReportValve(refusals));
    }
  }
}
