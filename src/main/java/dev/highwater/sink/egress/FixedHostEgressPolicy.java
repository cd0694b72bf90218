package dev.highwater.sink.egress;

import dev.highwater.net.OutboundProxy;
import java.net.InetAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The policy for a sink that fixes its {@code Host}. One server may serve many names, so that
 * header could otherwise reach a name that the policy denies, or that it has not allowed.
 *
 * @param fixedHost without a port
 */
public record FixedHostEgressPolicy(EgressPolicy policy, String fixedHost) implements EgressPolicy {

  @Override
  public boolean allows(InetAddress address) {
    return policy.allows(address);
  }

  @Override
  public boolean allows(String host, InetAddress address) {
    return policy.allows(host, address) && adviceOnFixedHost(List.of(address)) == null;
  }

  @Override
  public boolean leavesLookupTo(OutboundProxy proxy, String host, int port) {
    return policy.leavesLookupTo(proxy, host, port)
        && policy.adviceOnHostHeader(fixedHost, /* mustBeListed= */ true) == null;
  }

  @Override
  public @Nullable EgressAdvice advice(String host, List<InetAddress> addresses) {
    EgressAdvice advice = policy.advice(host, addresses);
    return advice == null ? adviceOnFixedHost(addresses) : advice;
  }

  private @Nullable EgressAdvice adviceOnFixedHost(List<InetAddress> addresses) {
    boolean isAllowedOnlyByName = !addresses.stream().allMatch(policy::allows);
    return policy.adviceOnHostHeader(fixedHost, isAllowedOnlyByName);
  }
}
