package dev.highwater.sink.sqs;

import static dev.highwater.sink.SinkSettingsBinder.require;

import dev.highwater.aws.AwsIdentity;
import dev.highwater.config.DeclaredSettings;
import dev.highwater.config.Setting;
import dev.highwater.config.Setting.Kind;
import dev.highwater.sink.SharedSetting;
import dev.highwater.sink.UrlHost;
import dev.highwater.sink.egress.EgressPolicy;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.unit.DataSize;

/** The settings of an sqs sink. */
@Setting(title = "Amazon SQS", help = "Sends each hook to a queue.")
record SqsSinkSettings(
    @Setting(
            title = "Queue URL",
            help = "A standard or FIFO queue.",
            kind = Kind.URL,
            example = "https://sqs.eu-west-1.amazonaws.com/123456789012/orders",
            required = true)
        String queueUrl,
    @Setting(
            title = "Access key id",
            help =
                "Needs `sqs:SendMessage`. Only sources in the configuration may use the"
                    + " machine's credentials.",
            kind = Kind.SECRET,
            lenient = true,
            main = true)
        @Nullable String accessKeyId,
    @Setting(
            title = "Secret access key",
            help = "Issued with the access key id.",
            kind = Kind.SECRET,
            lenient = true,
            main = true)
        @Nullable String secretAccessKey,
    @SharedSetting.RoleArn @Nullable String roleArn,
    @SharedSetting.ExternalId @Nullable String externalId,
    @Setting(title = "Region", help = "Taken from the queue URL by default.", group = "Connection")
        @Nullable String region,
    @Setting(
            title = "Endpoint",
            help = "Only for sources in the configuration.",
            kind = Kind.URL,
            group = "Connection")
        @Nullable String endpoint,
    @Setting(
            title = "Largest message",
            help = "With attributes; 1KB to 64MB.",
            defaultValue = "1MB",
            min = "1KB",
            max = "64MB",
            group = "Connection")
        DataSize maxBytes,
    @SharedSetting.Timeout Duration timeout)
    implements DeclaredSettings.Checked {
  private static final Pattern REGION = Pattern.compile("[a-z0-9-]{1,32}");

  /** Matches {@code sqs.REGION.amazonaws.com} and the other AWS host forms. */
  private static final Pattern REGION_IN_HOST =
      Pattern.compile(
          "(?:[a-z0-9-]+\\.)*(?:(?:sqs|sqs-fips)\\.(?<new>[a-z0-9-]+)|(?<old>[a-z0-9-]+)\\.queue)"
              + "(?:\\.vpce)?\\.(?:amazonaws\\.(?:com|com\\.cn|eu)|api\\.aws|api\\.amazonwebservices\\.eu)");

  @Override
  public void check() {
    URI queue = parse("queue-url", queueUrl);
    require(
        queue.getRawPath() != null && queue.getRawPath().length() > 1,
        "queue-url must have the queue in its path");
    if (endpoint != null) {
      parse("endpoint", endpoint);
    }
    require(
        REGION.matcher(effectiveRegion()).matches(),
        region == null
            ? "queue-url must have a region such as eu-west-1, unless region is set"
            : "region must be a name such as eu-west-1");
    require(
        (accessKeyId == null) == (secretAccessKey == null),
        "access-key-id and secret-access-key must be set together");
    require(accessKeyId == null || !accessKeyId.isBlank(), "access-key-id is empty");
    require(secretAccessKey == null || !secretAccessKey.isBlank(), "secret-access-key is empty");
    AwsIdentity.Role.parse("", roleArn, externalId);
  }

  String effectiveRegion() {
    String name =
        region == null ? regionOf(UrlHost.of(parse("queue-url", queueUrl)).name()) : region;
    if (name == null) {
      throw new IllegalArgumentException("region is required: it cannot be derived from queue-url");
    }
    return name;
  }

  boolean isFifo() {
    return queueUrl.endsWith(".fifo") || queueUrl.endsWith(".fifo/");
  }

  SqsClientSpec clientSpec(EgressPolicy egress) {
    URI base = endpoint == null ? parse("queue-url", queueUrl) : parse("endpoint", endpoint);
    return new SqsClientSpec(
        origin(base),
        effectiveRegion(),
        new AwsIdentity(
            accessKeyId == null || secretAccessKey == null
                ? null
                : new AwsIdentity.AccessKey(accessKeyId, secretAccessKey),
            AwsIdentity.Role.parse("", roleArn, externalId)),
        egress);
  }

  /**
   * Checks that a source created through the API neither uses the machine's credentials nor chooses
   * a host.
   */
  void checkForStoredSource() {
    require(
        accessKeyId != null,
        "access-key-id is required: only sinks of the configuration file use the credentials of"
            + " this machine");
    require(endpoint == null, "endpoint is only for sinks of the configuration file");
    URI queue = parse("queue-url", queueUrl);
    require(
        "https".equalsIgnoreCase(queue.getScheme())
            && queue.getPort() < 0
            && regionOf(UrlHost.of(queue).name()) != null,
        "queue-url must be an https URL of an AWS queue");
  }

  @Override
  public String toString() {
    return DeclaredSettings.toString(this);
  }

  private static @Nullable String regionOf(String host) {
    var matcher = REGION_IN_HOST.matcher(host);
    if (!matcher.matches()) {
      return host.equals("queue.amazonaws.com") ? "us-east-1" : null;
    }
    return matcher.group("new") != null ? matcher.group("new") : matcher.group("old");
  }

  private static URI origin(URI url) {
    return URI.create(url.getScheme() + "://" + url.getRawAuthority());
  }

  private static URI parse(String key, String text) {
    URI url;
    try {
      url = new URI(text);
    } catch (URISyntaxException e) {
      // The cause is omitted because it quotes the URL.
      throw new IllegalArgumentException(key + " is not a URL");
    }
    require(
        "http".equalsIgnoreCase(url.getScheme()) || "https".equalsIgnoreCase(url.getScheme()),
        key + " must begin with http:// or https://");
    UrlHost.parse(key, url);
    require(url.getRawUserInfo() == null, key + " must not contain a user or password");
    require(
        url.getRawQuery() == null && url.getRawFragment() == null,
        key + " must not contain a query or fragment");

    return url;
  }
}
