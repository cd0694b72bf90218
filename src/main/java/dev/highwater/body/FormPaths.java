package dev.highwater.body;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Follows body paths through the fields of a form. */
public final class FormPaths {
  /** The form field in which GitHub, Slack and others put their JSON. */
  public static final String PAYLOAD = "payload";

  private static final Pattern BRACKETED =
      Pattern.compile("[^\\[\\]]*+(?:\\[[^\\[\\]]++](?:\\.[^\\[\\]]++)?+)++");

  private FormPaths() {}

  /** Splits a name that spells a list, as forms do in {@code events[0][id]}, into its steps. */
  public static PathSteps withIndexSteps(PathSteps path) {
    if (path.stream().noneMatch(step -> step.contains("[0]"))) {
      return path;
    }
    return PathSteps.of(
        path.stream()
            .flatMap(
                step ->
                    BRACKETED.matcher(step).matches()
                        ? Stream.of(step.split("]\\.|[\\[\\]]+", 0)).filter(name -> !name.isEmpty())
                        : Stream.of(step))
            .toList());
  }

  /** One spelling for the paths that lead to the same value of a form. */
  static PathSteps canonical(List<FormField> fields, PathSteps written) {
    PathSteps inSteps = withIndexSteps(written);
    boolean namesField =
        !inSteps.equals(written)
            && fields.stream().anyMatch(field -> field.stepsMatched(written) > 0);
    PathSteps path = namesField ? inSteps : written;
    return leadsIntoPayload(path) ? withoutPayloadStep(fields, path) : path;
  }

  /** Whether {@link #canonical} may change it, which takes a decoded body to tell. */
  static boolean hasOtherSpellings(PathSteps path) {
    return leadsIntoPayload(path) || !withIndexSteps(path).equals(path);
  }

  /** The last of two fields with one name counts: Mailgun appends its own to those of the user. */
  static BodyPathResult find(
      List<FormField> fields,
      PathSteps path,
      BiFunction<FormField, PathSteps, BodyPathResult> lookup) {
    FormField payload = null;
    FormField named = null;
    int matched = 0;
    for (FormField field : fields) {
      int steps = field.stepsMatched(path);
      if (field.isNamed(PAYLOAD)) {
        payload = field;
      } else if (steps > 0 && steps >= matched) {
        named = field;
        matched = steps;
      }
    }
    BodyPathResult value =
        named == null ? BodyPathResult.ABSENT : lookup.apply(named, path.after(matched));
    if (payload != null && value.isAbsent()) {
      value = lookup.apply(payload, path);
      if (value.isAbsent() && payload.stepsMatched(path) > 0) {
        value = lookup.apply(payload, path.after(1));
      }
    }
    return value.isAbsent() && fields.size() > LazyDecodedBody.MAX_FIELDS
        ? BodyPathResult.UNREADABLE
        : value;
  }

  /**
   * The same for filters. A value that is not found may be in a list without indexes, such as
   * {@code a[][b]}, or have a name that is not in the form's charset.
   */
  static BodyPathResult select(List<FormField> fields, PathSteps path) {
    BodyPathResult value = find(fields, path, FormField::select);
    return value.isAbsent()
            && fields.stream()
                .map(FormField::pathName)
                .anyMatch(name -> name.contains("[]") || name.indexOf('\uFFFD') >= 0)
        ? BodyPathResult.UNREADABLE
        : value;
  }

  /** See {@link LazyDecodedBody#itemPaths}. The items of {@code payload} need no field name. */
  static List<ItemPath> itemPaths(List<FormField> fields, PathSteps path) {
    List<ItemPath> found = new ArrayList<>();
    var _ =
        find(
            fields,
            path,
            (field, rest) -> {
              if (rest.isEmpty()) {
                return BodyPathResult.OTHER;
              }
              if (field.document().isOrHasArrayLine()) {
                int steps = field.isNamed(PAYLOAD) ? 0 : path.size() - rest.size();
                found.addAll(ItemPath.of(path.upTo(steps), rest));
              }
              return BodyPathResult.ABSENT;
            });
    return found;
  }

  /** The field into whose JSON the path leads; null if it ends at a field or finds none. */
  public static @Nullable FormField enteredBy(List<FormField> fields, PathSteps path) {
    List<FormField> found = new ArrayList<>();
    var _ =
        find(
            fields,
            path,
            (field, rest) -> {
              if (field.stepsMatched(path) == path.size()) {
                return BodyPathResult.OTHER;
              }
              if (field.document().text().looksLikeJson()) {
                found.add(field);
              }
              return BodyPathResult.ABSENT;
            });
    return found.isEmpty() ? null : found.getFirst();
  }

  /** See {@link BodyLists#isRepeatedAt}. */
  static boolean isRepeated(List<FormField> fields, PathSteps path, boolean countsLists) {
    if (path.getFirst().contains("[]")) {
      return fields.stream().filter(field -> field.stepsMatched(path) > 0).count() > 1;
    }
    FormField entered = enteredBy(fields, path);
    if (entered == null) {
      return differ(fields.stream().filter(field -> field.stepsMatched(path) == path.size()));
    }
    return (countsLists || !path.entersListAt(entered.stepsMatched(path)))
        && differ(fields.stream().filter(field -> field.pathName().equals(entered.pathName())));
  }

  private static boolean differ(Stream<FormField> named) {
    List<FormField> all = named.toList();
    return all.stream()
        .skip(1)
        .map(field -> field.document().text().bytes())
        .anyMatch(value -> !Arrays.equals(value, all.getFirst().document().text().bytes()));
  }

  /** Drops the step {@code payload} where {@link #find} gives the same value without it. */
  private static PathSteps withoutPayloadStep(List<FormField> fields, PathSteps path) {
    PathSteps rest = path.after(1);
    boolean isOptional =
        fields.stream()
            .allMatch(
                field ->
                    field.isNamed(PAYLOAD)
                        ? field.scan(PathSteps.of(PAYLOAD)).isAbsent()
                        : field.stepsMatched(rest) == 0 && !field.name().startsWith(PAYLOAD));
    return isOptional ? rest : path;
  }

  private static boolean leadsIntoPayload(PathSteps path) {
    return path.size() > 1 && path.getFirst().equals(PAYLOAD);
  }
}
