package dev.highwater.config;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.util.ClassUtils;
import org.springframework.util.unit.DataSize;

/**
 * Parses the settings that are not text: keywords, booleans, numbers, sizes and durations. The
 * rules are the same wherever the value was written. Each parser returns null for a value that it
 * does not accept, and the caller names the setting.
 */
public final class SettingValueParser {
  /** Explains what {@link #isMinutesOrMonths} finds. */
  public static final String MINUTES_OR_MONTHS =
      "M could mean minutes or months; write m for minutes, or days such as 30d";

  private static final int MAX_LENGTH = 100;
  private static final Pattern SPACE = Pattern.compile("\\h");
  private static final Pattern DECIMAL =
      Pattern.compile("[+-]?(\\d+\\.?\\d*|\\.\\d+)(e[+-]?\\d{1,2})?");
  private static final Pattern RADIX = Pattern.compile("([+-]?)0(?:x(\\p{XDigit}+)|b([01]+))");
  private static final Pattern BASE_60 = Pattern.compile("[1-9]\\d*(:[0-5]?\\d)+");
  private static final String AMOUNT = "(\\d[\\d_]*(?:\\.\\d+)?) *";
  private static final Pattern SIZE = Pattern.compile(AMOUNT + "(?:([kmgt])i?b?|b|bytes?)");
  private static final Pattern DURATION_PART = Pattern.compile("\\G" + AMOUNT + "([a-zµ]+) *");

  private static final Map<Class<?>, Function<String, @Nullable Object>> PARSERS =
      Map.of(
          String.class,
          text -> text,
          Boolean.class,
          SettingValueParser::bool,
          Integer.class,
          SettingValueParser::integer,
          Long.class,
          SettingValueParser::longInteger,
          Double.class,
          SettingValueParser::decimal,
          DataSize.class,
          SettingValueParser::size,
          Duration.class,
          SettingValueParser::duration);

  private SettingValueParser() {}

  /** False for a type that only Spring Boot converts. */
  static boolean parses(Class<?> type) {
    return PARSERS.containsKey(ClassUtils.resolvePrimitiveIfNecessary(type));
  }

  /** Parses text, a boolean, a number, a size, a duration or the constant of an enum. */
  public static @Nullable Object parse(Class<?> type, String text) {
    if (type.isEnum()) {
      return Stream.of(type.getEnumConstants())
          .filter(constant -> letters(((Enum<?>) constant).name()).equals(letters(text)))
          .findFirst()
          .orElse(null);
    }
    return Objects.requireNonNull(PARSERS.get(ClassUtils.resolvePrimitiveIfNecessary(type)))
        .apply(text);
  }

  /** SCRAM-SHA-256 and scram_sha_256 are one constant. */
  private static String letters(String text) {
    return keyword(text).replaceAll("[^\\p{L}\\p{Nd}]", "");
  }

  /** A value from a fixed set, such as a type: in lower case, without surrounding spaces. */
  public static String keyword(String text) {
    return SPACE.matcher(text).replaceAll(" ").strip().toLowerCase(Locale.ROOT);
  }

  /** Accepts true, yes and on, and their opposites. */
  public static @Nullable Boolean bool(String text) {
    return switch (keyword(text)) {
      case "true", "yes", "on" -> true;
      case "false", "no", "off" -> false;
      default -> null;
    };
  }

  /** Accepts the numbers of YAML 1.1, except that a leading zero does not mean octal. */
  public static @Nullable BigDecimal number(String text) {
    if (text.length() > MAX_LENGTH) {
      return null;
    }
    String digits = keyword(text).replace("_", "");
    if (DECIMAL.matcher(digits).matches()) {
      return new BigDecimal(digits);
    }
    Matcher radix = RADIX.matcher(digits);
    if (radix.matches()) {
      boolean hex = radix.group(2) != null;
      return new BigDecimal(
          new BigInteger(radix.group(1) + radix.group(hex ? 2 : 3), hex ? 16 : 2));
    }
    return BASE_60.matcher(digits).matches()
        ? Stream.of(digits.split(":", -1))
            .map(BigDecimal::new)
            .reduce(BigDecimal.ZERO, (sum, part) -> sum.multiply(BigDecimal.valueOf(60)).add(part))
        : null;
  }

  /** The boolean or number that this text is when unquoted in YAML 1.1. */
  public static @Nullable Object yamlScalar(String text) {
    return text.length() > MAX_LENGTH ? null : YamlFlattener.guess(text);
  }

  private static @Nullable Double decimal(String text) {
    BigDecimal number = number(text);
    return number == null ? null : number.doubleValue();
  }

  static @Nullable Long longInteger(String text) {
    BigDecimal number = number(text);
    try {
      return number == null ? null : number.longValueExact();
    } catch (ArithmeticException _) {
      return null;
    }
  }

  public static @Nullable Integer integer(String text) {
    Long number = longInteger(text);
    return number == null || number != number.intValue() ? null : number.intValue();
  }

  /** Accepts bytes, or a number and a unit. KB, KiB, Ki and K all mean 1024 bytes. */
  public static @Nullable DataSize size(String text) {
    Matcher size = SIZE.matcher(keyword(text));
    if (text.length() > MAX_LENGTH || !size.matches()) {
      Long bytes = longInteger(text);
      return bytes == null ? null : DataSize.ofBytes(bytes);
    }
    int power = size.group(2) == null ? 0 : "kmgt".indexOf(size.group(2)) + 1;
    BigInteger bytes = times(size.group(1), 1L << (10 * power));
    boolean fractionOfAByte = power == 0 && size.group(1).contains(".");
    return fractionOfAByte || bytes.bitLength() >= Long.SIZE
        ? null
        : DataSize.ofBytes(bytes.longValue());
  }

  /** Accepts 30s, 5 min, 1.5h, 1h30m and ISO 8601. Only zero may lack a unit. */
  public static @Nullable Duration duration(String text) {
    String value = keyword(text);
    if (value.isEmpty() || value.length() > MAX_LENGTH) {
      return null;
    }
    if (!Character.isLetter(value.charAt(value.length() - 1))) {
      return Objects.equals(longInteger(value), 0L) ? Duration.ZERO : null;
    }
    try {
      return Character.isDigit(value.charAt(0))
          ? sumOfParts(value)
          : DurationStyle.detectAndParse(value);
    } catch (IllegalArgumentException | ArithmeticException _) {
      return null;
    }
  }

  /**
   * Whether the text is such as {@code 1M}, which {@link #duration} reads as minutes for the sake
   * of stored sources. Anything else should refuse it.
   */
  public static boolean isMinutesOrMonths(String text) {
    return text.matches("\\h*+[+-]?[\\d_.]++\\h*+M\\h*+");
  }

  private static @Nullable Duration sumOfParts(String value) {
    Duration sum = Duration.ZERO;
    ChronoUnit previous = ChronoUnit.FOREVER;
    int end = 0;
    Matcher part = DURATION_PART.matcher(value);
    while (part.find()) {
      ChronoUnit unit = unit(part.group(2));
      // "5s 5m" is a list without its comma, not a sum.
      if (unit == null || unit.compareTo(previous) >= 0) {
        return null;
      }
      sum = sum.plusNanos(times(part.group(1), unit.getDuration().toNanos()).longValueExact());
      previous = unit;
      end = part.end();
    }
    return end == value.length() ? sum : null;
  }

  private static @Nullable ChronoUnit unit(String name) {
    return switch (name) {
      case "ns" -> ChronoUnit.NANOS;
      case "us", "µs" -> ChronoUnit.MICROS;
      case "ms", "msec", "millis", "millisecond", "milliseconds" -> ChronoUnit.MILLIS;
      case "s", "sec", "secs", "second", "seconds" -> ChronoUnit.SECONDS;
      case "m", "min", "mins", "minute", "minutes" -> ChronoUnit.MINUTES;
      case "h", "hr", "hrs", "hour", "hours" -> ChronoUnit.HOURS;
      case "d", "day", "days" -> ChronoUnit.DAYS;
      case "w", "week", "weeks" -> ChronoUnit.WEEKS;
      default -> null;
    };
  }

  private static BigInteger times(String amount, long factor) {
    return new BigDecimal(amount.replace("_", ""))
        .multiply(BigDecimal.valueOf(factor))
        .toBigInteger();
  }
}
