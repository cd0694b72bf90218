package dev.highwater.boot;

import static dev.highwater.notification.TroubleKind.EXPIRED_CERTIFICATE;
import static dev.highwater.notification.TroubleKind.EXPIRING_CERTIFICATE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.notification.Trouble;
import dev.highwater.source.signature.TestCertificates;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.jks.JksSslStoreBundle;
import org.springframework.boot.ssl.jks.JksSslStoreDetails;
import org.springframework.mock.env.MockEnvironment;

class PortCertificateDetectorTest {
  private static final TestCertificates CERTIFICATES =
      TestCertificates.create()
          .authority("ca")
          .issue("ca", "day", "CN=hooks", "-validity", "1")
          .issue("ca", "year", "CN=hooks", "-validity", "365");

  private final DefaultSslBundleRegistry bundles = new DefaultSslBundleRegistry();
  private Instant now = Instant.EPOCH;

  @Test
  void warnsTwoWeeksAheadAndIsCriticalAfterTheExpiry() {
    var environment =
        new MockEnvironment()
            .withProperty("server.ssl.key-store", CERTIFICATES.keys("year").toString())
            .withProperty("server.ssl.key-store-password", TestCertificates.PASSWORD);
    var detector = new PortCertificateDetector(environment, bundles, () -> now);

    now = endOf("year").minus(Duration.ofDays(15));
    assertThat(detector.troubles()).isEmpty();

    now = endOf("year").minus(Duration.ofDays(13));
    assertThat(detector.troubles()).extracting(Trouble::kind).containsExactly(EXPIRING_CERTIFICATE);

    now = endOf("year").plusSeconds(1);
    assertThat(detector.troubles())
        .filteredOn(trouble -> trouble.diagnosis() != null)
        .singleElement()
        .satisfies(
            trouble -> {
              assertThat(trouble.kind()).isEqualTo(EXPIRED_CERTIFICATE);
              assertThat(trouble.message()).contains("public port", endOf("year").toString());
            });
  }

  @Test
  void givesAShortLivedCertificateShortNoticeAndFollowsItsRenewal() {
    bundles.registerBundle("own", bundleOf(CERTIFICATES.keys("day")));
    var environment = new MockEnvironment().withProperty("management.server.ssl.bundle", "own");
    var detector = new PortCertificateDetector(environment, bundles, () -> now);

    now = endOf("day").minus(Duration.ofHours(5));
    assertThat(detector.troubles()).isEmpty();

    now = endOf("day").minus(Duration.ofHours(3));
    assertThat(detector.troubles()).extracting(Trouble::subject).containsExactly("operator-port");

    bundles.updateBundle("own", bundleOf(CERTIFICATES.keys("year")));
    assertThat(detector.troubles()).isEmpty();
  }

  private static Instant endOf(String alias) {
    return CERTIFICATES.of(alias).getNotAfter().toInstant();
  }

  private static SslBundle bundleOf(Path keys) {
    var details =
        JksSslStoreDetails.forLocation(keys.toString()).withPassword(TestCertificates.PASSWORD);
    return SslBundle.of(new JksSslStoreBundle(details, null));
  }
}
