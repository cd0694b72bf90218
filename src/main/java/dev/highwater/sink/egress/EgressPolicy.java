package dev.highwater.sink.egress;

import dev.highwater.net.OutboundProxy;
import java.net.InetAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides which addresses a sink may connect to. To defeat DNS rebinding, a transport checks every
 * resolved address just before connecting, and connects only to those. One refused address refuses
 * the whole name.
 */
@FunctionalInterface
public interface EgressPolicy {
  /** Allows everything. For the configuration file, which only the operator writes. */
  EgressPolicy ANY = address -> true;

  /**
   * Allows public addresses only. Refuses loopback, private, shared, link-local (metadata
   * services), unique-local, multicast and reserved ranges, and IPv6 forms that embed them.
   */
  EgressPolicy PUBLIC_ONLY = PublicAddresses::contains;

  /** Whether a sink may connect to {@code address}. Thread-safe; does no I/O. */
  boolean allows(InetAddress address);

  /**
   * Checks the address and also applies rules by host name. Prefer this when the host is known.
   *
   * @param host a name or a literal address as configured, with or without brackets
   */
  default boolean allows(String host, InetAddress address) {
    return allows(address);
  }

  /** Whether the name passes, provided that a proxy which resolves it restricts the addresses. */
  default boolean allowsName(String host) {
    return equals(ANY) || equals(PUBLIC_ONLY);
  }

  /** Whether the proxy may be given the host as written, without a lookup here. */
  default boolean leavesLookupTo(OutboundProxy proxy, String host, int port) {
    return equals(ANY) || (proxy.resolves(host, port) && allowsName(host));
  }

  /** How to allow those of the host's addresses that are refused; null if no setting would. */
  default @Nullable EgressAdvice advice(String host, List<InetAddress> addresses) {
    return null;
  }

  /**
   * How to let requests have this name or literal address as their {@code Host}; null if they may.
   *
   * @param mustBeListed whether it is not enough that the host is not denied
   */
  default @Nullable EgressAdvice adviceOnHostHeader(String host, boolean mustBeListed) {
    return null;
  }
}
