package dev.highwater.source.handshake;

import dev.highwater.source.signature.RequestVerifier;
import dev.highwater.source.signature.UnverifiedRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Decides about one source's {@link Handshake.Offer} requests. Anyone can send one, so the secret
 * is only kept, in the quarantine, until an admin sets it.
 *
 * <p>Thread-safe. Request threads use it, and a background task adds what only the stores know.
 */
public final class SecretOffers {
  /** The reason of an offer's entry in the quarantine. */
  public static final String REASON = "offered_secret";

  /** The only member of that entry's JSON body. */
  public static final String FIELD = "secret";

  static final int MAX_KEPT = 20;

  /** A larger request is a hook. Bounds the parsing that an unverified sender can cause. */
  private static final int MAX_BODY_BYTES = 4096;

  private final RequestValue location;
  private final boolean enabled;
  private final List<String> secrets;
  private final AtomicInteger kept = new AtomicInteger();
  private volatile boolean proved;

  /** Takes the source's own secrets, which may be none yet. */
  public SecretOffers(Handshake.Offer kind, boolean enabled, List<String> secrets) {
    this.location = kind.secret();
    this.enabled = enabled;
    this.secrets = List.copyOf(secrets);
  }

  /** Call before verifying: an offer may be signed with the secret in it, and is no hook. */
  public HandshakeOutcome respondTo(UnverifiedRequest request) {
    List<String> offered =
        request.body().length > MAX_BODY_BYTES ? List.of() : location.in(request);
    if (offered.isEmpty()) {
      return new HandshakeOutcome.NotHandshake();
    }
    String secret = offered.getFirst();
    if (offered.size() > 1 || !ChallengeFormat.TOKEN.matches(secret)) {
      return new HandshakeOutcome.Malformed();
    }
    if (!enabled || proved || kept.getAndUpdate(n -> Math.min(n + 1, MAX_KEPT)) >= MAX_KEPT) {
      return new HandshakeOutcome.Refused();
    }
    Map<String, String> echo =
        location instanceof RequestValue.Header(String name) ? Map.of(name, secret) : Map.of();
    return new HandshakeOutcome.Offered(
        secret, new HandshakeOutcome.Response(200, echo, "text/plain", new byte[0]));
  }

  /** Learns from a request that is no offer. */
  public void observe(RequestVerifier.Verdict verdict) {
    if (!proved && verdict instanceof RequestVerifier.Verified) {
      proved = true;
    }
  }

  /** Whether the source has a secret, which is not known to have verified a hook. */
  public boolean awaitsProof() {
    return !proved && !secrets.isEmpty();
  }

  /** Ends the offers, because a hook was accepted on another node or before the start. */
  public void proveByHistory() {
    proved = true;
  }

  /** Sets how many offers the quarantine holds. */
  public void recount(int offers) {
    kept.set(offers);
  }

  /** Whether an admin has given the source this secret. */
  public boolean isSet(String secret) {
    return secrets.contains(secret);
  }
}
