package dev.highwater.sink;

import dev.highwater.hook.SourceRef;
import java.util.Map;
import java.util.function.Consumer;

/** Lets {@code --check} try the certificates that a sink verifies without having been told to. */
public interface CertificateProbe {
  /** The type of the sinks that it knows. */
  String type();

  /**
   * Makes a TLS handshake with each such server, and sends neither a login nor a hook.
   *
   * @param errors is told of each server that a delivery would not trust
   * @param warnings is told of each that cannot be reached
   */
  void probe(
      SourceRef source,
      Map<String, String> settings,
      Consumer<String> errors,
      Consumer<String> warnings);
}
