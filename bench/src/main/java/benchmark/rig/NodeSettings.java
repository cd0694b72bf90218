package benchmark.rig;

import java.security.SecureRandom;
import java.util.Base64;

/** Builds the YAML below {@code highwater:} for the nodes of {@code --cluster}. */
final class NodeSettings {
  private static final String KEY = Base64.getEncoder().encodeToString(SecureRandom.getSeed(32));

  private NodeSettings() {}

  /** GitHub verification and deduplication, for a sink that hangs on one attempt. */
  static String intakeOnly(int sinkPort) {
    return """
        dispatch: {per-sink: 1}
        sources:
          bench:
            type: github
            secrets: [benchmark-not-a-real-secret]
            sinks: [{name: out, type: http, timeout: 10m, url: "http://127.0.0.1:%d/"}]
        """
        .formatted(sinkPort)
        .indent(2);
  }

  /** No verification, and default delivery settings. */
  static String delivering(int sinkPort) {
    return """
        sources:
          bench:
            type: none
            sinks: [{name: out, type: http, url: "http://127.0.0.1:%d/"}]
        """
        .formatted(sinkPort)
        .indent(2);
  }

  static String member(String name, Backend postgres, Options options) {
    return """
        wal: dual
        cluster: {url: "%s", username: postgres, node: %s, takeover-after: %ds}
        encryption: {keys: ["%s"]}
        """
        .formatted(postgres.url(), name, options.takeoverAfter, KEY)
        .indent(2);
  }
}
