package dev.highwater.ingest;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.highwater.hook.Headers;
import dev.highwater.hook.Hook;
import dev.highwater.hook.IngestErrorCode;
import dev.highwater.hook.IntakeResult;
import dev.highwater.hook.VerificationStatus;
import dev.highwater.ingest.IngestProgress.Result;
import dev.highwater.queue.HookSubmitter;
import dev.highwater.redaction.SecretLocations;
import dev.highwater.source.handshake.HandshakeOutcome;
import dev.highwater.source.handshake.SecretOffers;
import dev.highwater.source.signature.UnverifiedRequest;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Puts a secret that a sender offers into the quarantine, and responds once it is durable. The
 * entry has nothing of the request's headers and body but the secret, in a field that is masked for
 * everyone except an admin.
 */
final class OfferKeeper {
  private static final Headers HEADERS =
      new SecretLocations(Set.of(), Set.of(), Set.of(SecretOffers.FIELD), Set.of(), Set.of(), true)
          .recordIn(Headers.of("content-type", "application/json"));

  private OfferKeeper() {}

  /** Returns null if the request is no offer. */
  static @Nullable Result keep(
      IncomingRequest incoming,
      UnverifiedRequest received,
      HookSubmitter intake,
      IntakeReservation reservation) {
    SecretOffers offers = incoming.source().handshake().offers();
    if (offers == null) {
      return null;
    }
    HandshakeOutcome outcome = offers.respondTo(received);
    IngestResponse reply = HandshakeResponse.to(outcome);
    if (outcome instanceof HandshakeOutcome.Offered(String secret, _)) {
      if (!incoming.sourceIsCurrent().getAsBoolean()) {
        reply = ProblemResponse.of(IngestErrorCode.UNKNOWN_SOURCE);
      } else if (intake
              .quarantine(
                  entryOf(incoming, received, secret), SecretOffers.REASON, reservation.handOver())
              .join()
          instanceof IntakeResult.Refused refused) {
        reply = ProblemResponse.of(refused);
      }
    }
    return reply == null ? null : new Result(reply, received.body().length);
  }

  /** The secret's format needs no escaping in JSON. */
  private static Hook.Content entryOf(
      IncomingRequest incoming, UnverifiedRequest received, String secret) {
    return new Hook.Content(
        incoming.id().get(),
        incoming.source().ref(),
        received.method(),
        received.target(),
        incoming.source().recordSecretsIn(HEADERS, received.target()),
        "{\"%s\":\"%s\"}".formatted(SecretOffers.FIELD, secret).getBytes(UTF_8),
        received.receivedAt(),
        VerificationStatus.FAILED,
        incoming.address(),
        null);
  }
}
