package dev.highwater.operator.deadletter;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.HtmlUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.databind.json.JsonMapper;

/** Finds the message in a consumer's error response, and what it shares with those of one fault. */
final class ConsumerMessage {
  static final int MAX_LENGTH = 300;

  private static final String VARIES = "…";

  /** The names under which frameworks put a message, the most telling first. */
  private static final List<String> FIELDS =
      List.of(
          "message",
          "errormessage",
          "errordescription",
          "detail",
          "msg",
          "errmsg",
          "description",
          "reason",
          "error",
          "errors",
          "err",
          "exception",
          "title",
          "code",
          "errorcode");

  /** These are no message by themselves, but say which fault a general one means. */
  private static final List<String> DETAILS =
      List.of("details", "cause", "type", "field", "param", "loc", "pointer");

  private static final int MAX_PARTS = 8;

  /** Express puts the error in {@code pre}, and proxies and most frameworks in the title. */
  private static final List<List<Pattern>> ELEMENTS =
      List.of(List.of(element("pre")), List.of(element("title"), element("h1")));

  private static final Pattern HTML = Pattern.compile("(?i)<(?:!doctype html|html|head|body|h1)");
  private static final Pattern TAG = Pattern.compile("<[^<>]*+>");
  private static final Pattern SPACE = Pattern.compile("[\\s\\p{Cntrl}]++");
  private static final Pattern WORD = Pattern.compile("\\w(?:[\\w.:+@-]*\\w)?");

  /** A digit or an address; or, as in {@code cus_NffrFeUfNVbHib}, a prefix and random letters. */
  private static final Pattern VARIABLE =
      Pattern.compile("[\\d@]|^[a-z]{2,8}_(?=.*[A-Z])[A-Za-z]{12,}$");

  /** A name with a digit, such as {@code address2} or {@code S3}, or the code of an error. */
  private static final Pattern NAME =
      Pattern.compile(
          "(?![a-f]++\\d)(?:[a-z_]{0,40}[a-z]|[A-Z]{1,3})\\d|(?:E|ERR|ORA)[_-]?\\d{1,6}");

  /** A word that announces a code, and the code. */
  private static final Pattern CODE =
      Pattern.compile(
          "(?i)\\b(?:code|status|error|errno|sqlstate|http|returned)[ :=\\[\"']{1,3}(\\w{1,6})(?!\\w|[.:-]\\w)");

  private static final Pattern DATE_NAME =
      Pattern.compile(
          "\\b(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec|AM|PM)\\b");
  private static final Pattern RUN = Pattern.compile("…(?:[ ,/]*+…)++");

  private ConsumerMessage() {}

  private static Pattern element(String name) {
    return Pattern.compile("(?i)<" + name + "\\b[^<>]*+>\\s*+([^<\\s][^<]*+)");
  }

  /** Returns one line, which is empty if the body says nothing. The body may be cut off. */
  static String in(String body) {
    String text = body.strip();
    String message;
    if (text.startsWith("{") || text.startsWith("[") || text.startsWith("\"")) {
      String field = inJson(text);
      message = field == null ? text : field;
    } else if (HTML.matcher(text).lookingAt()) {
      message = mainLine(HtmlUtils.htmlUnescape(inHtml(text)));
    } else {
      message = text.startsWith("<") ? TAG.matcher(text).replaceAll(" ") : mainLine(text);
    }
    return SPACE.matcher(message).replaceAll(" ").strip();
  }

  /** The most telling field, and then the others, since one message may cover many faults. */
  private static @Nullable String inJson(String text) {
    List<Part> parts = new ArrayList<>();
    try (JsonParser json = JsonMapper.shared().createParser(text)) {
      for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
        if ((token == JsonToken.VALUE_STRING || token.isNumeric()) && !json.getString().isBlank()) {
          Stream.ofNullable(partOf(json, token.isNumeric())).forEach(parts::add);
        }
      }
    } catch (JacksonException _) {
      // What came before the cut still counts.
    }
    return parts.stream().allMatch(part -> part.rank() > FIELDS.size())
        ? null
        : parts.stream()
            .sorted(Comparator.comparingInt(Part::rank))
            .map(Part::text)
            .distinct()
            .limit(MAX_PARTS)
            .collect(Collectors.joining("; "));
  }

  private record Part(int rank, String text) {}

  /** An element of a list has the name of the list. Null for a value that says nothing. */
  private static @Nullable Part partOf(JsonParser json, boolean isNumber) {
    TokenStreamContext context = json.streamReadContext();
    while (context.inArray()) {
      context = context.getParent();
    }
    String value = mainLine(json.getString());
    if (context.inRoot()) {
      return isNumber ? null : new Part(FIELDS.size(), value);
    }
    String name = context.currentName().toLowerCase(Locale.ROOT).replace("_", "");
    int last = FIELDS.size() + 1;
    if (isNumber) {
      return name.endsWith("code") ? new Part(last, "code " + value) : null;
    }
    if (FIELDS.contains(name) || DETAILS.contains(name)) {
      return new Part(FIELDS.contains(name) ? FIELDS.indexOf(name) : last, value);
    }
    // Rails, Laravel and ASP.NET list their messages by field.
    boolean isByField = "errors".equals(context.getParent().currentName());
    return isByField ? new Part(last, context.currentName() + " " + value) : null;
  }

  private static String inHtml(String text) {
    for (List<Pattern> elements : ELEMENTS) {
      String found =
          elements.stream()
              .flatMap(element -> element.matcher(text).results().limit(1))
              .map(element -> element.group(1).strip())
              .distinct()
              .collect(Collectors.joining("; "));
      if (!found.isEmpty()) {
        return found;
      }
    }
    return TAG.matcher(text).replaceAll(" ");
  }

  /** A stack trace names its error first, except in Python, and Java names the root cause last. */
  private static String mainLine(String text) {
    List<String> lines = text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    if (lines.size() < 2 || lines.getFirst().startsWith("Traceback")) {
      return lines.isEmpty() ? "" : lines.getLast();
    }
    String first = lines.getFirst();
    return lines.reversed().stream()
        .filter(line -> line.startsWith("Caused by: "))
        .findFirst()
        .map(cause -> first + " " + cause)
        .orElse(first.endsWith(":") ? first + " " + lines.get(1) : first);
  }

  /** Replaces ids, numbers, times and e-mail addresses, but not names and codes. */
  static String patternOf(String message) {
    Set<Integer> codes =
        CODE.matcher(message).results().map(code -> code.start(1)).collect(Collectors.toSet());
    String words =
        WORD.matcher(message)
            .replaceAll(
                word -> codes.contains(word.start()) ? word.group() : hideIfVariable(word.group()));
    return RUN.matcher(DATE_NAME.matcher(words).replaceAll(VARIES)).replaceAll(VARIES);
  }

  private static String hideIfVariable(String word) {
    return VARIABLE.matcher(word).find() && !NAME.matcher(word).matches() ? VARIES : word;
  }

  static String cut(String text) {
    return text.codePointCount(0, text.length()) <= MAX_LENGTH
        ? text
        : text.substring(0, text.offsetByCodePoints(0, MAX_LENGTH)) + VARIES;
  }
}
