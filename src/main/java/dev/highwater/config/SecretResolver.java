package dev.highwater.config;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a secret from a literal or a {@code file:} reference. Errors never include the value.
 */
public final class SecretResolver {
  private static final String FILE = "file:";

  private static final int MAX_FILE_BYTES = 64 * 1024;

  /** A lone variable reference, whose name is safe to report. */
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{([A-Z][A-Z0-9_]*)}");

  private static final Pattern ENDED_LINE = Pattern.compile("([^\\r\\n]*+)[\\r\\n]++");

  private SecretResolver() {}

  public static boolean namesFile(String configured) {
    return configured.startsWith(FILE);
  }

  /** The file that the value names; null for a literal or an impossible path. */
  public static @Nullable Path fileOf(String configured) {
    try {
      return namesFile(configured) ? Path.of(configured.substring(FILE.length())) : null;
    } catch (InvalidPathException _) {
      return null;
    }
  }

  /**
   * Returns the literal, or the file's text, without the end of its line. Either may be empty.
   *
   * @throws UnreadableSecretException if the file is unreadable or an unrendered template
   */
  public static String resolve(String setting, String configured) {
    if (!namesFile(configured)) {
      return withoutLineEnd(configured);
    }
    String secret = readFile(setting, configured.substring(FILE.length()));
    requireResolved(setting, secret);
    return secret;
  }

  /**
   * Refuses a value that is only a reference to a variable, as in a template that was not rendered.
   *
   * @throws UnreadableSecretException if there is one
   */
  private static void requireResolved(String setting, String value) {
    Matcher variable = VARIABLE.matcher(value);
    if (variable.matches()) {
      throw new UnreadableSecretException(
          setting, "the environment variable " + variable.group(1) + " is not set");
    }
  }

  private static String readFile(String setting, String path) {
    byte[] bytes;
    try (InputStream file = Files.newInputStream(Path.of(path))) {
      bytes = file.readNBytes(MAX_FILE_BYTES + 1);
    } catch (NoSuchFileException e) {
      throw new UnreadableSecretException(setting, "the file it names does not exist");
    } catch (IOException | InvalidPathException e) {
      // The cause is omitted because its message repeats the configured value.
      String kind = e.getClass().getSimpleName();
      throw new UnreadableSecretException(setting, "the file it names cannot be read: " + kind);
    }
    if (bytes.length > MAX_FILE_BYTES) {
      throw new UnreadableSecretException(
          setting, "the file it names is larger than " + MAX_FILE_BYTES + " bytes");
    }
    try {
      return withoutNewline(SecretFileDecoder.decode(bytes));
    } catch (CharacterCodingException e) {
      throw new UnreadableSecretException(
          setting, "the file it names " + SecretFileDecoder.NOT_TEXT);
    }
  }

  /**
   * Drops any CR and LF after a single line. A text of several lines, such as a key, stays whole.
   */
  static String withoutLineEnd(String text) {
    Matcher line = ENDED_LINE.matcher(text);
    return line.matches() ? line.group(1) : text;
  }

  /** Drops only one, so that a file can hold any secret. */
  private static String withoutNewline(String text) {
    return text.replaceFirst("(\\r\\n|[\\r\\n])\\z", "");
  }
}
