package dev.highwater.source;

import dev.highwater.source.signature.VerifiedRequest;

/** Learns which secret verified a request. Runs on its thread, and must not block or throw. */
@FunctionalInterface
public interface SecretObserver {
  void verified(Source source, VerifiedRequest request);
}
