package dev.highwater.sink.pull;

import static dev.highwater.sink.SinkSettingsBinder.require;

import dev.highwater.config.DeclaredSettings;
import dev.highwater.config.Setting;
import dev.highwater.config.Setting.Kind;
import dev.highwater.sink.SinkSettingsBinder;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The settings of a sink whose consumer fetches its hooks. */
@Setting(
    title = "Pull",
    help =
        "Your consumer fetches hooks in batches from `/pull/TENANT/SOURCE/SINK` on the public port,"
            + " and acknowledges them.")
public record PullSinkSettings(
    @Setting(
            title = "Token",
            help = "The consumer's bearer token, of at least 20 characters. It opens nothing else.",
            kind = Kind.SECRET,
            required = true)
        String token,
    @Setting(
            title = "Previous token",
            help = "Is accepted too, while consumers change to a new token.",
            kind = Kind.SECRET,
            group = "Leases and token rotation")
        @Nullable String previousToken,
    @Setting(
            title = "Lease",
            help = "How long a consumer has for a hook, unless it asks for another time.",
            defaultValue = "30s",
            min = "100ms",
            max = "12h",
            group = "Leases and token rotation")
        Duration lease,
    @Setting(
            title = "Longest lease",
            help = "A lease ends this long after it began, however often it is extended.",
            defaultValue = "1h",
            min = "100ms",
            max = "12h",
            group = "Leases and token rotation")
        Duration maxLease,
    @Setting(
            title = "Most leases",
            help = "How many of a node's deliveries may be leased at a time.",
            defaultValue = "2000",
            min = "1",
            max = "10000",
            group = "Leases and token rotation")
        Integer maxInFlight,
    @Setting(
            title = "Renew signature",
            help =
                "By default, the provider's signature is renewed when your application would"
                    + " refuse it. `false` never renews it, and `true` does for every lease.",
            group = "Authentication")
        @Nullable Boolean renewSignature)
    implements DeclaredSettings.Checked {

  public static final String TYPE = "pull";

  private static final int MIN_TOKEN_LENGTH = 20;

  /**
   * Returns null for a sink of another type.
   *
   * @throws IllegalArgumentException if a setting is unknown, missing or invalid
   */
  public static @Nullable PullSinkSettings of(String type, Map<String, String> settings) {
    return type.equals(TYPE) ? bind(settings) : null;
  }

  static PullSinkSettings bind(Map<String, String> settings) {
    return SinkSettingsBinder.bind(PullSinkSettings.class, settings, Set.of("breaker"));
  }

  @Override
  public void check() {
    checkToken("token", token);
    if (previousToken != null) {
      checkToken("previous-token", previousToken);
    }
    require(lease.compareTo(maxLease) <= 0, "lease must not be longer than max-lease");
  }

  private static void checkToken(String key, String value) {
    require(
        value.length() >= MIN_TOKEN_LENGTH,
        key
            + " must have at least "
            + MIN_TOKEN_LENGTH
            + " characters; create one with: openssl rand -hex 24");
    require(
        value.chars().allMatch(c -> c > ' ' && c <= '~'),
        key + " must be printable ASCII without spaces, because it is sent in a header");
  }

  @Override
  public String toString() {
    return DeclaredSettings.toString(this);
  }
}
