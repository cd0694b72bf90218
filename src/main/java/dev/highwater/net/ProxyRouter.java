package dev.highwater.net;

import java.net.InetAddress;
import java.net.UnknownHostException;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.HttpRoute;
import org.apache.hc.client5.http.RouteInfo.LayerType;
import org.apache.hc.client5.http.RouteInfo.TunnelType;
import org.apache.hc.client5.http.auth.UsernamePasswordCredentials;
import org.apache.hc.client5.http.impl.DefaultSchemePortResolver;
import org.apache.hc.client5.http.impl.auth.BasicScheme;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.client5.http.routing.HttpRoutePlanner;
import org.apache.hc.client5.http.routing.RoutingSupport;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.jspecify.annotations.Nullable;

/**
 * Applies the {@link OutboundProxy} to an Apache HTTP client. Install it both as the route planner
 * and as the DNS resolver. As thread-safe as the functions it is given.
 */
public final class ProxyRouter implements HttpRoutePlanner, DnsResolver {

  /** No URL can have this host, so no destination shares the proxy's exemption from the policy. */
  private static final String PROXY_ALIAS = "<proxy>";

  private final OutboundProxy proxy;
  private final Lookup unchecked;
  private final Lookup checked;
  private final TunnelTarget tunnels;

  /** Resolves a name or a literal address. */
  @FunctionalInterface
  public interface Lookup {
    InetAddress[] all(String host) throws UnknownHostException;
  }

  /** Applies the egress policy to a destination behind the proxy. */
  @FunctionalInterface
  public interface TunnelTarget {
    /** Returns the checked address to connect to, or null to give the proxy the name. */
    @Nullable InetAddress of(String host, int port) throws UnknownHostException;
  }

  /**
   * Creates a router.
   *
   * @param unchecked resolves the proxy
   * @param checked resolves destinations that are reached directly, under the egress policy
   */
  public ProxyRouter(OutboundProxy proxy, Lookup unchecked, Lookup checked, TunnelTarget tunnels) {
    this.proxy = proxy;
    this.unchecked = unchecked;
    this.checked = checked;
    this.tunnels = tunnels;
  }

  /** For destinations that the operator chose and no egress policy covers. */
  public static ProxyRouter unrestricted(OutboundProxy proxy) {
    return new ProxyRouter(
        proxy, InetAddress::getAllByName, InetAddress::getAllByName, (_, _) -> null);
  }

  @Override
  public HttpRoute determineRoute(HttpHost host, HttpRequest request, HttpContext context)
      throws HttpException {
    HttpRoute route = determineRoute(host, context);
    if (route.getProxyHost() != null && !route.isTunnelled()) {
      // Simple proxies, such as tinyproxy, pass a second request on unread, with our login in it.
      request.setHeader("Connection", "close");
    }
    return route;
  }

  @Override
  public HttpRoute determineRoute(HttpHost host, HttpContext context) throws HttpException {
    HttpHost target = RoutingSupport.normalize(host, DefaultSchemePortResolver.INSTANCE);
    boolean tls = target.getSchemeName().equalsIgnoreCase("https");
    String name = HostNames.toAscii(target.getHostName());
    if (!proxy.appliesTo(name, target.getPort())) {
      return new HttpRoute(target, null, tls);
    }
    var hop = new HttpHost("http", PROXY_ALIAS, proxy.port());
    logIn(hop, context);
    InetAddress address;
    try {
      address = tunnels.of(name, target.getPort());
    } catch (UnknownHostException e) {
      throw new HttpException("no route", e);
    }
    if (address == null) {
      return new HttpRoute(target, null, hop, tls);
    }
    return new HttpRoute(
        new HttpHost(target.getSchemeName(), address.getHostAddress(), target.getPort()),
        target,
        null,
        new HttpHost[] {hop},
        tls,
        TunnelType.TUNNELLED,
        tls ? LayerType.LAYERED : LayerType.PLAIN);
  }

  /**
   * The client returns a proxy's refusal of a tunnel as if it were the destination's response.
   * Returns a description of such a refusal, or null for any other response.
   */
  public static @Nullable String refusalIn(HttpResponse response, HttpClientContext context) {
    // The client records the route only once the tunnel is open.
    return context.getHttpRoute() == null
        ? "the proxy refused the tunnel (HTTP " + response.getCode() + ")"
        : null;
  }

  /** Does not wait for a challenge, after which an upload would have to be sent again. */
  private void logIn(HttpHost hop, HttpContext context) {
    OutboundProxy.Login login = proxy.login();
    if (login != null) {
      var basic = new BasicScheme();
      basic.initPreemptive(
          new UsernamePasswordCredentials(login.username(), login.password().toCharArray()));
      HttpClientContext.cast(context).resetAuthExchange(hop, basic);
    }
  }

  @Override
  public InetAddress[] resolve(String host) throws UnknownHostException {
    return host.equals(PROXY_ALIAS)
        ? unchecked.all(proxy.host())
        : checked.all(HostNames.toAscii(host));
  }

  @Override
  public String resolveCanonicalHostname(String host) {
    return host;
  }
}
