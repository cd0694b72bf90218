package dev.highwater.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.highwater.notification.PresentedCertificate;
import dev.highwater.sink.TestTls;
import dev.highwater.source.certificate.TestPki;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.ssl.PemSslBundleProperties;
import org.springframework.boot.autoconfigure.ssl.PropertiesSslBundle;
import org.springframework.boot.autoconfigure.ssl.SslProperties;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;

class SslBundleCheckTest {
  @TempDir Path directory;

  private final SslProperties.Bundles settings = new SslProperties.Bundles();
  private final DefaultSslBundleRegistry registry = new DefaultSslBundleRegistry();
  private final List<SslBundle> updates = new ArrayList<>();

  @Test
  void aRenewalThatNoWatcherSawIsAppliedOnceWhenItHasSettled() throws Exception {
    register("port", TestTls.writePem(directory));
    var check = new SslBundleCheck(settings, registry);
    check.run();
    check.run();
    var renewed = TestPki.issue(TestTls.AUTHORITY, "renewed");
    TestTls.writePem(directory, renewed);
    check.run();
    assertThat(updates).isEmpty();

    check.run();
    check.run();

    assertThat(updates).hasSize(1);
    assertThat(PresentedCertificate.offeredFrom(updates.getFirst()))
        .extracting(PresentedCertificate::own)
        .containsExactly(renewed.certificate());
  }

  @Test
  void aBrokenBundleIsReportedAndHoldsUpNoOther() throws Exception {
    register("broken", directory.resolve("missing.pem").toString());
    register("port", TestTls.writePem(directory));
    var check = new SslBundleCheck(settings, registry);
    TestTls.writePem(directory, TestPki.issue(TestTls.AUTHORITY, "renewed"));

    for (int run = 0; run < 2; run++) {
      assertThatThrownBy(check::run).hasMessageStartingWith("SSL bundle broken cannot be loaded");
    }

    assertThat(updates).hasSize(1);
  }

  private void register(String name, String file) {
    var pem = new PemSslBundleProperties();
    pem.setReloadOnUpdate(true);
    pem.getKeystore().setCertificate(file);
    pem.getKeystore().setPrivateKey(file);
    settings.getPem().put(name, pem);
    registry.registerBundle(name, PropertiesSslBundle.get(pem));
    registry.addBundleUpdateHandler(name, updates::add);
  }
}
