package dev.highwater.retention.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.highwater.aws.AwsIdentity;
import dev.highwater.retention.archive.ArchiveProperties;
import dev.highwater.retention.backup.BackupProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

@Tag("fast")
class S3PropertiesTest {
  @ParameterizedTest
  @CsvSource({"backup, archive", "archive, backup"})
  void bindsEveryKeyOnlyUnderItsOwnPrefix(String feature, String other) {
    String prefix = "highwater." + feature + ".s3.";
    var settings =
        Map.of(
            prefix + "endpoint", "https://minio:9000",
            prefix + "region", "eu-west-1",
            prefix + "path-style", "true",
            prefix + "access-key-id", "id",
            prefix + "secret-access-key", "canary");

    assertThat(bind(feature, settings))
        .isEqualTo(
            new S3Properties("https://minio:9000", "eu-west-1", true, "id", "canary", "", ""));
    assertThat(bind(other, settings)).isEqualTo(S3Properties.DEFAULTS);
  }

  @ParameterizedTest
  @CsvSource({
    "backup, endpoint, minio:9000",
    "backup, endpoint, http://a|b",
    "backup, endpoint, https://minio:9000/bucket",
    "backup, secret-access-key, canary",
    "archive, endpoint, minio:9000",
    "archive, access-key-id, id"
  })
  void invalidSettingIsNamedWithItsPrefix(String feature, String name, String value) {
    String key = "highwater." + feature + ".s3." + name;

    assertThatThrownBy(() -> bind(feature, Map.of(key, value)))
        .cause()
        .cause()
        .hasMessageContaining(key)
        .hasMessageNotContaining("canary");
  }

  @ParameterizedTest
  @CsvSource({"backup", "archive"})
  void keysAreReadFromFiles(String feature, @TempDir Path secrets) throws IOException {
    String prefix = "highwater." + feature + ".s3.";
    Path id = Files.writeString(secrets.resolve("id"), "id\n");
    Path secret = Files.writeString(secrets.resolve("secret"), "canary\n");
    var settings =
        Map.of(
            prefix + "access-key-id", "file:" + id, prefix + "secret-access-key", "file:" + secret);

    assertThat(bind(feature, settings).identity().key())
        .isEqualTo(new AwsIdentity.AccessKey("id", "canary"));

    Files.writeString(id, "\n");
    assertThatThrownBy(() -> bind(feature, settings))
        .rootCause()
        .hasMessage(prefix + "access-key-id: the file it names is empty");
    Files.delete(id);
    assertThatThrownBy(() -> bind(feature, settings))
        .rootCause()
        .hasMessageContainingAll(prefix + "access-key-id", "does not exist");
  }

  private static S3Properties bind(String feature, Map<String, String> settings) {
    var binder = new Binder(new MapConfigurationPropertySource(settings));
    return feature.equals("backup")
        ? binder.bindOrCreate("highwater.backup", BackupProperties.class).s3()
        : binder.bindOrCreate("highwater.archive", ArchiveProperties.class).s3();
  }
}
