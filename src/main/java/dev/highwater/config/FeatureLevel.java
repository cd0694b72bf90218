package dev.highwater.config;

import org.jspecify.annotations.Nullable;

/**
 * What a release understands of the state that a cluster shares. During a rolling upgrade, a
 * feature that older nodes would misread waits until every live member has its level. Numbers are
 * stored, so they never change; a new level goes last. A level whose comment names a release is
 * closed to new features, and is listed in {@link #ofRelease}.
 */
public enum FeatureLevel {
  /** Release 1.0.0, which reports no level. */
  INITIAL(0),
  /** The sink settings {@code renew-signature} and {@code success}. */
  CONSUMER_SETTINGS(1),

  /**
   * An owner applies requests to retry or give up its pending deliveries. Also the source types,
   * settings and values that are newer than level 1. Release 1.1.0.
   */
  DELIVERY_REQUESTS(2),

  /**
   * Computed order keys and versions, a sink's fixed {@code Host}, recovery from Stripe and
   * recovery jobs. Release 1.2.0.
   */
  COMPUTED_KEYS(3),

  /** The source types that hand over their secret, renewal at pull sinks, and closed usual URLs. */
  SAFE_DEFAULTS(4);

  /** The level of this release. */
  public static final FeatureLevel CURRENT = SAFE_DEFAULTS;

  private final int number;

  FeatureLevel(int number) {
    this.number = number;
  }

  /** The level of a release, such as {@code 1.1.0} or {@code v1.1}; null if unknown. */
  public static @Nullable FeatureLevel ofRelease(String version) {
    return switch (version.strip().replaceFirst("^v?(\\d+\\.\\d+)(\\.\\d+)?$", "$1")) {
      case "1.0" -> INITIAL;
      case "1.1" -> DELIVERY_REQUESTS;
      case "1.2" -> COMPUTED_KEYS;
      default -> null;
    };
  }

  public int number() {
    return number;
  }
}
