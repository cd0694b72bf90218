package dev.highwater.retention.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("fast")
class StorageLocationTest {
  @Test
  void parsesDirectoriesAndBuckets() {
    assertThat(StorageLocation.of("/mnt/backups/0"))
        .isEqualTo(new StorageLocation.Directory(Path.of("/mnt/backups/0")));
    assertThat(StorageLocation.of("s3://mine")).isEqualTo(new StorageLocation.Bucket("mine", ""));
    assertThat(StorageLocation.of("s3://mine/")).isEqualTo(new StorageLocation.Bucket("mine", ""));
    assertThat(StorageLocation.of("s3://mine/a/0/"))
        .isEqualTo(new StorageLocation.Bucket("mine", "a/0/"));
    assertThat(StorageLocation.of("s3://my_own/env=prod"))
        .isEqualTo(new StorageLocation.Bucket("my_own", "env=prod/"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"backups", "s3:/mine/a", "s3://Mine/a", "s3://mine/a b", "https://x/y"})
  void rejectsInvalidLocations(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> StorageLocation.of(text))
        .withMessageStartingWith("is ");
  }
}
