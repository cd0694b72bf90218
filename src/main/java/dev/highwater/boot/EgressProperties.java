package dev.highwater.boot;

import static java.util.Objects.requireNonNullElse;

import dev.highwater.config.SecretResolver;
import dev.highwater.net.IpAddressRange;
import dev.highwater.net.OutboundProxy;
import dev.highwater.sink.egress.AllowDenyEgressPolicy;
import dev.highwater.sink.egress.EgressPolicy;
import dev.highwater.sink.egress.HostNameMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Where sinks and fetches of key sets may connect. List entries are address ranges ({@code
 * 10.1.0.0/16}) or host names ({@code orders.example}, {@code *.example}).
 *
 * @param storedSources rules for sources created through the API
 * @param configuredSources rules for sources in the configuration
 * @param proxy the forward proxy for outbound HTTP
 */
@ConfigurationProperties("highwater.egress")
record EgressProperties(
    @DefaultValue StoredSources storedSources,
    @DefaultValue ConfiguredSources configuredSources,
    @DefaultValue Proxy proxy) {
  private static final String PREFIX = "highwater.egress.";
  private static final String STORED = PREFIX + "stored-sources";
  private static final String CONFIGURED = PREFIX + "configured-sources";
  private static final int MAX_ENTRIES = 1000;

  /** Entries that look like an address are parsed as one, and never as a host name. */
  private static final Pattern ADDRESS = Pattern.compile("[0-9.]+(?:/.*)?|.*[:/].*");

  private static final Pattern IN_BRACKETS = Pattern.compile("^\\[([0-9A-Fa-f:.]+)]$");
  private static final Pattern URL_OR_PORT =
      Pattern.compile(
          "(?:\\w+://(?:[^/]*@)?|(?=.*:\\d+$))(\\[[^]]+]|[\\w*.-]+)(?::\\d+)?(?:[/?#].*)?");

  /** Which unlisted destinations are allowed. */
  enum Others {
    ALL,
    PUBLIC,
    NONE
  }

  /**
   * Rules for sources created through the API.
   *
   * @param allow address ranges and host names that sinks may reach in addition to {@code others}
   * @param deny address ranges and host names that sinks may never reach; overrides {@code allow}
   * @param others which unlisted destinations sinks may reach: {@code all}, {@code public} or
   *     {@code none}
   * @param sslBundles names of the SSL bundles that sinks of stored sources may use
   */
  record StoredSources(
      @DefaultValue List<String> allow,
      @DefaultValue List<String> deny,
      @DefaultValue("public") Others others,
      @DefaultValue List<String> sslBundles) {
    StoredSources {
      allow = List.copyOf(allow);
      deny = List.copyOf(deny);
      sslBundles = List.copyOf(sslBundles);
      EgressProperties.policy(STORED, allow, deny, others);
    }

    EgressPolicy policy() {
      return EgressProperties.policy(STORED, allow, deny, others);
    }
  }

  /**
   * Rules for sources in the configuration.
   *
   * @param allow address ranges and host names that sinks may reach in addition to {@code others}
   * @param deny address ranges and host names that sinks may never reach; overrides {@code allow}
   * @param others which unlisted destinations sinks may reach: {@code all}, {@code public} or
   *     {@code none}
   */
  record ConfiguredSources(
      @DefaultValue List<String> allow,
      @DefaultValue List<String> deny,
      @DefaultValue("all") Others others) {
    ConfiguredSources {
      allow = List.copyOf(allow);
      deny = List.copyOf(deny);
      EgressProperties.policy(CONFIGURED, allow, deny, others);
    }

    EgressPolicy policy() {
      return EgressProperties.policy(CONFIGURED, allow, deny, others);
    }
  }

  /**
   * The forward proxy for outbound HTTP.
   *
   * @param url the proxy for outbound HTTP, such as {@code http://proxy.example:3128}; none by
   *     default
   * @param username the user for Basic authentication at the proxy
   * @param password the password for the proxy, or {@code file:} and a path; read at startup
   * @param noProxy hosts that are reached directly, written like NO_PROXY
   * @param remoteDns names that the proxy resolves even for sources with restricted egress
   */
  record Proxy(
      @Nullable String url,
      @Nullable String username,
      @Nullable String password,
      @DefaultValue("localhost,127.0.0.0/8,::1") List<String> noProxy,
      @DefaultValue List<String> remoteDns) {

    OutboundProxy parse() {
      return OutboundProxy.of(
          requireNonNullElse(url, ""),
          requireNonNullElse(username, ""),
          SecretResolver.resolve(
              OutboundProxy.SETTING + ".password", requireNonNullElse(password, "")),
          noProxy,
          remoteDns);
    }

    @Override
    public String toString() {
      return "Proxy[credentials hidden]";
    }
  }

  private static EgressPolicy policy(
      String key, List<String> allow, List<String> deny, Others others) {
    EgressPolicy rest =
        switch (others) {
          case ALL -> EgressPolicy.ANY;
          case PUBLIC -> EgressPolicy.PUBLIC_ONLY;
          case NONE -> address -> false;
        };
    return others == Others.ALL && allow.isEmpty() && deny.isEmpty()
        ? rest
        : new AllowDenyEgressPolicy(
            key, listed(key + ".allow", allow), listed(key + ".deny", deny), rest);
  }

  private static AllowDenyEgressPolicy.Entries listed(String key, List<String> entries) {
    if (entries.size() > MAX_ENTRIES) {
      throw new IllegalArgumentException(
          key + " must be at most " + MAX_ENTRIES + " entries, not " + entries.size());
    }
    List<String> names = new ArrayList<>();
    List<IpAddressRange> ranges = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      String entry = IN_BRACKETS.matcher(entries.get(i).strip()).replaceFirst("$1");
      String at = key + "[" + i + "]";
      try {
        Matcher url = URL_OR_PORT.matcher(entry);
        if (url.matches() && IpAddressRange.address(entry) == null) {
          // Ignoring the rest would allow more than was written.
          throw new IllegalArgumentException(
              "an entry covers every port and path of a host; write only the host");
        } else if (ADDRESS.matcher(entry).matches()) {
          ranges.add(IpAddressRange.parse(entry));
        } else {
          new HostNameMatcher(List.of(entry));
          names.add(entry);
        }
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(at + ": " + e.getMessage(), e);
      }
    }
    return new AllowDenyEgressPolicy.Entries(
        new HostNameMatcher(names), address -> IpAddressRange.anyContains(ranges, address));
  }
}
