package dev.highwater.sink;

import dev.highwater.hook.HookId;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.util.unit.DataSize;

/**
 * Wraps sinks to send a {@link ClaimCheckReference} when the body exceeds {@code inline-max} or the
 * destination rejects it as too large. Each transport encodes the claim in its own way.
 */
public final class ClaimCheckSinkFactory implements SinkFactory {
  private static final String NEEDS_URL =
      "inline-max needs highwater.claims.external-url: where consumers reach the public port, such"
          + " as https://hooks.example.com";

  private final SinkFactory factory;
  private final @Nullable Function<HookId, @Nullable String> urls;

  /**
   * Wraps a factory.
   *
   * @param urls returns a hook's claim URL, or null if temporarily unavailable; itself null if no
   *     external URL is configured
   */
  public ClaimCheckSinkFactory(
      SinkFactory factory, @Nullable Function<HookId, @Nullable String> urls) {
    this.factory = factory;
    this.urls = urls;
  }

  @Override
  public String type() {
    return factory.type();
  }

  @Override
  public Sink create(SinkFactoryInput spec) {
    DataSize inlineMax = spec.common().inlineMax();
    if (urls == null && inlineMax == null) {
      return factory.create(spec);
    }
    if (urls == null) {
      spec.unmetNeeds().accept(NEEDS_URL);
    }
    long inlineMaxBytes = inlineMax == null ? Long.MAX_VALUE : inlineMax.toBytes();
    return new ClaimCheckSink(factory.create(spec), inlineMaxBytes, urls);
  }

  private record ClaimCheckSink(
      Sink sink, long inlineMaxBytes, @Nullable Function<HookId, @Nullable String> urls)
      implements Sink {
    /** Takes up to two sink timeouts when the body is rejected and the claim follows. */
    @Override
    public DeliveryOutcome deliver(DeliveryAttempt attempt) throws InterruptedException {
      if (attempt.hook().content().body().length > inlineMaxBytes) {
        return deliverClaim(attempt);
      }
      DeliveryOutcome outcome = sink.deliver(attempt);
      return outcome instanceof DeliveryOutcome.Permanent refused
              && refused.isTooLarge()
              && attempt.isClaimable()
          ? deliverClaim(attempt)
          : outcome;
    }

    private DeliveryOutcome deliverClaim(DeliveryAttempt attempt) throws InterruptedException {
      if (urls == null) {
        return DeliveryOutcome.Transient.refusal(NEEDS_URL);
      }
      String url = urls.apply(attempt.hook().content().id());
      if (url == null) {
        return DeliveryOutcome.Transient.unsent("claim URL temporarily unavailable");
      }
      byte[] body = attempt.hook().content().body();
      var claim = new ClaimCheckReference(url, attempt.passOver(body, () -> digest(body)));
      // The digest would confirm guesses of a secret that is masked in the body.
      return sink.deliver(attempt.with(claim)).without(List.of(claim.token(), claim.sha256()));
    }

    private static String digest(byte[] body) {
      try {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(body));
      } catch (NoSuchAlgorithmException e) {
        throw new IllegalStateException("SHA-256 is not available", e);
      }
    }

    @Override
    public SinkAttemptBounds bounds() {
      return sink.bounds();
    }

    @Override
    public void close() {
      sink.close();
    }
  }
}
