package dev.highwater.sink.postgres;

import static dev.highwater.sink.SinkSettingsBinder.require;

import dev.highwater.config.DeclaredSettings;
import dev.highwater.config.Setting;
import dev.highwater.config.Setting.Kind;
import dev.highwater.sink.HostRotation;
import dev.highwater.sink.PostgresUrl;
import dev.highwater.sink.PostgresUrl.Tls;
import dev.highwater.sink.SharedSetting;
import dev.highwater.sink.TlsBundles;
import dev.highwater.sink.egress.EgressPolicy;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The settings of a postgres sink. Since {@code table} is required, its level gates the type. */
@Setting(title = "PostgreSQL table", help = "Inserts one row for each delivery.")
record PostgresSinkSettings(
    @Setting(
            title = "URL",
            help = "As your platform shows it, or a JDBC URL. A password in it is kept secret.",
            kind = Kind.URL,
            example = "postgres://app@db.example.com:5432/shop?sslmode=verify-full",
            required = true)
        String url,
    @Setting(
            title = "Table",
            help = "`name` or `schema.name`, in its exact case; created if missing.",
            example = "webhook_inbox",
            required = true)
        String table,
    @SharedSetting.Username @Nullable String username,
    @SharedSetting.Password @Nullable String password,
    @SharedSetting.SslBundle @Nullable String sslBundle,
    @SharedSetting.Timeout Duration timeout)
    implements DeclaredSettings.Checked {

  @Override
  public void check() {
    PostgresUrl parsed = PostgresUrl.parse(url);
    TableName.parse(table, parsed.schema());
    String user = either(username, parsed.user());
    require(!user.isEmpty(), "username is required, unless the url has one");
    require(user.indexOf(0) < 0, "username must not contain a NUL character");
    require(
        sslBundle == null || (parsed.tls() != Tls.NONE && parsed.tls() != Tls.IF_OFFERED),
        "ssl-bundle needs a url with sslmode=require, verify-ca or verify-full, or without sslmode");
    // Anybody can get a certificate from a public authority.
    require(
        sslBundle != null || parsed.tls() != Tls.VERIFY_CA,
        "url has sslmode=verify-ca, which needs an ssl-bundle with the server's own authority");
  }

  boolean statesTls() {
    return sslBundle != null || PostgresUrl.parse(url).tls() != null;
  }

  /**
   * @param verifiedByDefault the addresses that get {@code verify-full} unless {@link #statesTls}
   */
  PostgresEndpoint endpoint(
      EgressPolicy egress,
      TlsBundles.@Nullable Bundle bundle,
      Predicate<InetAddress> verifiedByDefault) {
    PostgresUrl parsed = PostgresUrl.parse(url);
    String user = either(username, parsed.user());
    return new PostgresEndpoint(
        new HostRotation<>(parsed.hosts()),
        Objects.requireNonNullElse(parsed.database(), user),
        user,
        either(password, parsed.password()),
        parsed.applicationName(),
        parsed.options(),
        tls(parsed.tls(), bundle != null),
        statesTls() ? PostgresEndpoint.NOWHERE : verifiedByDefault,
        bundle,
        egress,
        TableName.parse(table, parsed.schema()));
  }

  private static Tls tls(@Nullable Tls inUrl, boolean hasBundle) {
    if (hasBundle) {
      return inUrl == Tls.VERIFY_CA ? Tls.VERIFY_CA : Tls.VERIFY_FULL;
    }
    return Objects.requireNonNullElse(inUrl, Tls.IF_OFFERED);
  }

  /** An empty environment variable counts as unset. */
  private static String either(@Nullable String setting, @Nullable String inUrl) {
    return setting == null || setting.isEmpty() ? Objects.requireNonNullElse(inUrl, "") : setting;
  }

  @Override
  public String toString() {
    return DeclaredSettings.toString(this);
  }
}
