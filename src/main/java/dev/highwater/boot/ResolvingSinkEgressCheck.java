package dev.highwater.boot;

import dev.highwater.net.OutboundProxy;
import dev.highwater.sink.PostgresUrl;
import dev.highwater.sink.SinkMapReader;
import dev.highwater.sink.UrlHost;
import dev.highwater.sink.egress.EgressAdvice;
import dev.highwater.sink.egress.EgressPolicy;
import dev.highwater.sink.egress.EgressPolicySelector;
import dev.highwater.sink.egress.EgressResolver;
import dev.highwater.sink.egress.FixedHostEgressPolicy;
import dev.highwater.source.SinkDefinition;
import dev.highwater.source.SinkEgressCheck;
import dev.highwater.source.Source;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the hosts in the sinks' settings as a delivery would. Thread-safe. */
record ResolvingSinkEgressCheck(
    EgressRules rules, EgressPolicySelector selector, OutboundProxy proxy, EgressResolver resolver)
    implements SinkEgressCheck {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** Each lookup takes a thread. */
  private static final int MAX_HOSTS = 128;

  private static final Pattern URL_SETTING =
      Pattern.compile("(?i)url(\\[\\d+])?|oauth2\\.token[-_]?url|queue[-_]?url");
  private static final Pattern URL =
      Pattern.compile("\\s*(\\w+)://(?:[^/?#]*@)?(\\[[^]]+]|[^:/?#\\s]+)(?::(\\d{1,5}))?");

  private record Destination(String sink, String host, EgressPolicy policy) {}

  @Override
  public Result check(Source source) {
    EgressPolicy policy = selector.policyFor(source.ref());
    List<Destination> destinations =
        policy.equals(EgressPolicy.ANY)
            ? List.of()
            : source.sinks().stream()
                // A stored source neither chooses nor may learn the address of a destination.
                .filter(
                    sink -> sink.destination() == null || selector.isOperatorDefined(source.ref()))
                .flatMap(sink -> destinationsOf(sink, policy))
                .distinct()
                .limit(MAX_HOSTS)
                .toList();
    Map<String, List<InetAddress>> addresses =
        resolver.lookUpAll(destinations.stream().map(Destination::host).toList(), TIMEOUT);
    List<Refusal> refused = new ArrayList<>();
    Set<String> unresolved = new LinkedHashSet<>();
    List<EgressAdvice> allowable = new ArrayList<>();
    for (Destination to : destinations) {
      List<InetAddress> found = addresses.get(to.host);
      EgressAdvice advice = found == null ? null : to.policy.advice(to.host, found);
      if (found == null) {
        unresolved.add(to.host);
      } else if (advice != null) {
        refused.add(new Refusal(to.sink, advice.host(), advice.addresses(), advice.text()));
        if (!advice.additions().isEmpty()) {
          allowable.add(advice);
        }
      }
    }
    if (allowable.isEmpty()) {
      return new Result(refused, List.copyOf(unresolved), null, null);
    }
    EgressRules.Policies now = rules.current();
    Set<String> entries =
        new LinkedHashSet<>(
            selector.isOperatorDefined(source.ref())
                ? now.properties().configuredSources().allow()
                : now.properties().storedSources().allow());
    allowable.forEach(advice -> entries.addAll(advice.additions()));
    var location = AllowListLocation.of(allowable.getFirst().setting(), now.settings());
    return new Result(
        refused,
        List.copyOf(unresolved),
        location.lines(List.copyOf(entries)),
        location.instruction());
  }

  private Stream<Destination> destinationsOf(SinkDefinition sink, EgressPolicy policy) {
    if (sink.type().equals("postgres")) {
      return sink.settings().entrySet().stream()
          .filter(setting -> URL_SETTING.matcher(setting.getKey()).matches())
          .flatMap(url -> PostgresUrl.parse(url.getValue()).hosts().stream())
          .map(host -> new Destination(sink.name(), host.name(), policy));
    }
    // An SQS sink with an endpoint never connects to the host of its queue.
    String endpoint = sink.settings().get("endpoint");
    Stream<String> urls =
        endpoint != null
            ? Stream.of(endpoint)
            : new TreeMap<>(sink.settings())
                .entrySet().stream()
                    .filter(setting -> URL_SETTING.matcher(setting.getKey()).matches())
                    .map(Map.Entry::getValue);
    UrlHost fixed = sink.type().equals("http") ? SinkMapReader.fixedHostIn(sink.settings()) : null;
    EgressPolicy forUrl = fixed == null ? policy : new FixedHostEgressPolicy(policy, fixed.name());
    return urls.flatMap(
            url -> sink.type().equals("http") ? Stream.of(url) : Stream.of(url.split(",")))
        .map(URL::matcher)
        .filter(url -> url.lookingAt() && !isLeftToProxy(url, forUrl))
        .map(url -> new Destination(sink.name(), url.group(2), forUrl));
  }

  private boolean isLeftToProxy(Matcher url, EgressPolicy policy) {
    boolean tls = url.group(1).equalsIgnoreCase("https");
    int port = url.group(3) != null ? Integer.parseInt(url.group(3)) : tls ? 443 : 80;
    return (tls || url.group(1).equalsIgnoreCase("http"))
        && proxy.appliesTo(url.group(2), port)
        && policy.leavesLookupTo(proxy, url.group(2), port);
  }
}
