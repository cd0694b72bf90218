package dev.highwater.operator.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The file that holds the generated token. */
@Tag("fast")
class AdminTokenTest {
  @TempDir Path directory;

  private Path file() {
    return directory.resolve("admin.token");
  }

  private String mode() throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file()));
  }

  @Test
  void isGeneratedOnceAndOnlyItsOwnerMayReadIt(@TempDir Path other) throws IOException {
    String token = AdminToken.loadOrCreate(directory).token();

    assertThat(token).matches("[0-9a-f]{48}");
    assertThat(directory.toFile().list()).containsExactly("admin.token");
    assertThat(file()).hasContent(token);
    assertThat(mode()).isEqualTo("rw-------");
    assertThat(AdminToken.loadOrCreate(directory).token()).isEqualTo(token);
    assertThat(AdminToken.loadOrCreate(other).token()).isNotEqualTo(token);
  }

  @Test
  void aWidenedModeIsNarrowedAgain() throws IOException {
    String token = AdminToken.loadOrCreate(directory).token();
    Files.setPosixFilePermissions(file(), PosixFilePermissions.fromString("rw-rw-r--"));

    assertThat(AdminToken.loadOrCreate(directory).token()).isEqualTo(token);
    assertThat(mode()).isEqualTo("rw-------");
  }

  @Test
  void aFileWithAGuessableTokenIsRefusedAndNotQuoted() throws IOException {
    Files.writeString(file(), "hunter2");

    assertThatThrownBy(() -> AdminToken.loadOrCreate(directory))
        .hasMessageContainingAll("Delete admin.token", file().toString(), "at least 20")
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void aDirectoryThatCannotBeWrittenLeavesThePortClosedAndTheNodeRunning() {
    AdminToken unwritten = AdminToken.loadOrCreate(directory.resolve("missing"));

    assertThat(unwritten.token()).matches("[0-9a-f]{48}");
    assertThat(unwritten.hint(true)).contains("cannot write it");
  }

  @Test
  void onlyALocalCallerLearnsThePathAndTheUser() throws IOException {
    AdminToken token = AdminToken.loadOrCreate(directory);

    assertThat(token.hint(true))
        .isEqualTo(
            "The token is in %s, which only the user %s can read.",
            file(), Files.getOwner(file()).getName());
    assertThat(token.hint(false))
        .isEqualTo("The token is in admin.token in the node's data directory.");
  }
}
