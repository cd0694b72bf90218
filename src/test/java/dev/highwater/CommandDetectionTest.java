package dev.highwater;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which arguments start no node. */
@Tag("fast")
class CommandDetectionTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "status",
        "statsu",
        "--version",
        "-V",
        "--server.port=1 --help",
        "--check -h",
        "--json status",
        "--url http://localhost:1 status",
        "--token-file=t --url http://localhost:1 status",
        "--config=hw.yml status",
        "--config hw.yml check",
        "--json"
      })
  void commandsHelpAndVersionStartNoNode(String arguments) {
    assertThat(Highwater.isCommand(List.of(arguments.split(" ", -1)))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "--server.port=1",
        "--url x",
        "--config hw.yml",
        "--config=hw.yml  --server.port=1",
        "--url=x --server.port=1",
        "--check",
        "--json --verify-store",
        "bad.yml --check"
      })
  void settingsAndChecksAreNotCommands(String arguments) {
    assertThat(Highwater.isCommand(List.of(arguments.split(" ", -1)))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "--verison, Unknown option --verison",
    "-v, Unknown option -v",
    "--server.port=1 --chek, Unknown option --chek",
    "--check --confg=canary.yml, --confg does not name a settings file",
    "--check --spring.config.additonal-location=canary.yml, use --config=FILE",
    "--check --config, --config needs",
    "--check --verify-store, one at a time",
    "--server.port=1 canary.yml, name a settings file with --config",
    "--check=canary, --check takes no value",
    "--verify-store -Dhighwater.data-dir=/canary, in JAVA_OPTS",
    "--url http://localhost:8081 status, options follow the command",
    "--url=http://localhost:8081 status, put the command first",
    "--check --highwater.cluster.password canary, Argument 3 is not a setting"
  })
  void anArgumentThatWouldBeIgnoredIsNamedWithoutItsValue(String arguments, String message) {
    assertThat(parse(arguments).mistake()).contains(message).doesNotContain("canary");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "--debug --trace",
        "--json --verify-store",
        "--check --server.port=1",
        "--server.servlet.context-path",
        "--SECRET=a",
        "-Xmx1g -Dname=value"
      })
  void settingsAndSwitchesAreNoMistake(String arguments) {
    assertThat(parse(arguments).mistake()).isNull();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--check FILE",
        "--check=FILE",
        "FILE --check",
        "--check --config=FILE",
        "--check --config FILE",
        "--check --json FILE",
        "--verify-store FILE",
        "--config=FILE",
        "--config FILE"
      })
  void aNamedFileIsLoadedAndMustExist(String template, @TempDir Path directory) throws IOException {
    Path file = directory.resolve("bad.yml");
    LaunchArguments launch = parse(template.replace("FILE", file.toString()));

    assertThat(launch.mistake()).isNull();
    assertThatThrownBy(launch::forSpring)
        .hasMessage("The settings file " + file + " does not exist.");
    Files.writeString(file, "");
    assertThat(launch.forSpring())
        .containsExactly("--spring.config.additional-location=file:" + file);
  }

  @Test
  void aDirectoryMustHoldSettings(@TempDir Path directory) throws IOException {
    LaunchArguments launch = parse("--check " + directory);

    assertThatThrownBy(launch::forSpring).hasMessageContaining("has no application.yml");
    Files.writeString(directory.resolve("application.yml"), "");
    assertThat(launch.forSpring()).singleElement().asString().endsWith(directory + "/");
  }

  private static LaunchArguments parse(String arguments) {
    return new LaunchArguments(List.of(arguments.split(" ", -1)));
  }

  @Test
  void aSettingWhoseValueFollowsASpaceDoesNotEmptyThatOfAFile() {
    LaunchArguments launch = parse("--highwater.backup.to /mnt/new --server.port=1");

    assertThat(launch.mistake()).contains("Argument 2");
    assertThat(launch.forSpring()).containsExactly("--server.port=1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "q0canary/Zx8LmN2pQr5TuVw7Yz1AbCdEfGhIjKlMnO=",
        "--config=https://u:canary@h/a.yml"
      })
  void aSecretThatIsTakenForAFileIsNotQuoted(String argument) {
    assertThatThrownBy(() -> parse("--check " + argument).forSpring())
        .hasMessageContaining("does not exist")
        .hasMessageNotContaining("canary");
  }
}
