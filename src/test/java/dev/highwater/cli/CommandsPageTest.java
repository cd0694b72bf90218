package dev.highwater.cli;

import static dev.highwater.docs.GeneratedTables.code;
import static java.util.Objects.requireNonNull;

import dev.highwater.docs.GeneratedTables;
import java.io.IOException;
import java.lang.reflect.Field;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.test.util.ReflectionTestUtils;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the manual's table of commands from the definitions that {@code --help} prints. */
@Tag("fast")
class CommandsPageTest {
  /** The page explains these once. */
  private static final Set<String> COMMON =
      Set.of("--help", "--version", "--json", "--url", "--token-file", "--config");

  @Test
  void listsEveryCommandWithItsArgumentsAndOptions() throws IOException {
    CommandLine parser =
        requireNonNull(
            ReflectionTestUtils.invokeMethod(new CliRunner(Clock.systemUTC()), "parserFor", ""));
    var tables = new GeneratedTables("command", "purpose", "options");
    for (CommandLine line : parser.getSubcommands().values()) {
      CommandSpec command = line.getCommandSpec();
      if (!command.helpCommand()) {
        String purpose = String.join(" ", command.usageMessage().description());
        tables.add("commands", code(usageOf(command)), purpose, code(optionsOf(command)));
      }
    }

    tables.assertOn("docs/reference/commands.md", getClass());
  }

  private static String usageOf(CommandSpec command) {
    List<String> words = new ArrayList<>(List.of(command.name()));
    for (var argument : command.positionalParameters()) {
      words.add(argument.required() ? argument.paramLabel() : "[" + argument.paramLabel() + "]");
    }
    for (OptionSpec option : command.options()) {
      if (isRequired(option)) {
        words.add(option.longestName() + " " + option.paramLabel());
      }
    }
    if (command.options().stream().anyMatch(CommandsPageTest::selects)) {
      words.add("[SELECTION]");
    }
    return String.join(" ", words);
  }

  private static List<String> optionsOf(CommandSpec command) {
    return command.options().stream()
        .filter(option -> !option.hidden() && !isRequired(option) && !selects(option))
        .map(OptionSpec::longestName)
        .filter(name -> !COMMON.contains(name))
        .toList();
  }

  /** The page lists the options of a selection once. */
  private static boolean selects(OptionSpec option) {
    return option.userObject() instanceof Field field
        && field.getDeclaringClass() == SelectionOptions.class;
  }

  /** An option of a group is required only if its group is chosen. */
  private static boolean isRequired(OptionSpec option) {
    return option.required() && option.group() == null;
  }
}
