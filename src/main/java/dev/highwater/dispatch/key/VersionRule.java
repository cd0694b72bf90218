package dev.highwater.dispatch.key;

import dev.highwater.body.PathSteps;
import dev.highwater.hook.Hook;
import dev.highwater.hook.StateVersion;
import dev.highwater.redaction.RequestSecrets;
import dev.highwater.redaction.SecretLocations;
import dev.highwater.rules.expression.StateExpression;
import dev.highwater.source.Source;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A sink's {@code version} setting. Immutable. */
public sealed interface VersionRule
    permits BodyVersionRule, VersionRule.InHeader, VersionRule.Computed {

  /**
   * Parses the setting.
   *
   * @throws IllegalArgumentException naming the key, if the value is invalid
   */
  static VersionRule parse(String value, OrderRule.Keyed order, Source source) {
    StateExpression expression = StateExpression.ofVersion(value);
    if (expression != null) {
      return new Computed(new SourceExpression(expression, source));
    }
    String[] parts = value.strip().split(":", 2);
    if (parts.length == 2 && parts[0].equalsIgnoreCase("body")) {
      return BodyVersionRule.parse(parts[1].strip(), order);
    }
    if (parts.length == 2 && parts[0].equalsIgnoreCase("header")) {
      String name = OrderRuleParser.headerName("version", parts[1].strip());
      if (SecretLocations.isNeverReadable(name) || source.secretLocations().isSecretHeader(name)) {
        throw new IllegalArgumentException(
            "version cannot read the header " + name + ", which can hold credentials");
      }
      return new InHeader(name, source.secretLocations());
    }
    throw new IllegalArgumentException(
        "version must be body:<path>, header:<name> or cel:<expression>, such as body:updated_at");
  }

  /** Changes with the setting, after which the remembered versions mean something else. */
  long id();

  /** Returns null if the hook has no readable version. */
  @Nullable StateVersion of(ParsedHook hook, List<PathSteps> eventLists);

  /** Says why the hook has none, for the log. */
  String describeMiss(Hook.Content hook);

  /** The paths to the first item of the lists from which it reads. */
  List<PathSteps> lists();

  /** The first value of a header. */
  record InHeader(String name, SecretLocations secrets) implements VersionRule {
    @Override
    public long id() {
      return new OrderRule.ByHeader(name).id();
    }

    @Override
    public @Nullable StateVersion of(ParsedHook hook, List<PathSteps> eventLists) {
      // A version is stored, so it must not come from a header that repeats a secret.
      return StateVersion.parse(
          RequestSecrets.forSinks(secrets, hook.content()).stripped().headers().first(name));
    }

    @Override
    public String describeMiss(Hook.Content hook) {
      return "there is no number or timestamp in the header " + name;
    }

    @Override
    public List<PathSteps> lists() {
      return List.of();
    }
  }

  /** The result of an expression. */
  record Computed(SourceExpression version) implements VersionRule {
    @Override
    public long id() {
      return new OrderRule.Computed(version).id();
    }

    @Override
    public @Nullable StateVersion of(ParsedHook hook, List<PathSteps> eventLists) {
      return version.versionIn(hook).value();
    }

    @Override
    public String describeMiss(Hook.Content hook) {
      return version.versionIn(new ParsedHook(hook)).failure();
    }

    @Override
    public List<PathSteps> lists() {
      return version.compiled().lists();
    }
  }
}
