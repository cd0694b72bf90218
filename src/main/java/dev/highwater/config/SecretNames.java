package dev.highwater.config;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.core.io.support.SpringFactoriesLoader;

/**
 * Tells a secret by its name alone, where no {@linkplain Setting declaration} can be looked up: for
 * a misspelled or misplaced key, and for the settings of the node and of Spring. The names of
 * declared secrets count too, so a new one need not follow a convention.
 */
public final class SecretNames {

  /** Is listed in {@code spring.factories}, because errors occur before there are beans. */
  public interface Declarations {
    /** The last part of the key of each declared secret that is not a map. */
    Stream<String> secretNames();
  }

  private static final String ENDINGS = "secrets?|password|token|credentials|access[-_]?key";

  private static final String DECLARED =
      SpringFactoriesLoader.loadFactories(Declarations.class, SecretNames.class.getClassLoader())
          .stream()
          .flatMap(Declarations::secretNames)
          .map(name -> name.replace("-", "[-_]?"))
          .distinct()
          .collect(Collectors.joining("|"));

  /** Alternatives of a regular expression. They err towards hiding too much. */
  private static final String WORDS = ENDINGS + "|passphrase|credential|api[-_]?key|" + DECLARED;

  private static final Pattern WORD = Pattern.compile(WORDS, Pattern.CASE_INSENSITIVE);
  private static final Pattern SECRET_KEY =
      Pattern.compile(
          "(%s|^highwater\\..*\\.(%s))(\\[\\d+])?$|\\.(headers|parameters|filter)[.\\[]"
              .formatted(ENDINGS, DECLARED));

  private SecretNames() {}

  /** Whether any part of the key suggests a secret, so that its value should not be shown. */
  public static boolean suggestsSecret(String key) {
    return WORD.matcher(key).find();
  }

  /**
   * Whether a full key in canonical form is that of a secret, or of an entry that often is one.
   * This is stricter than {@link #suggestsSecret}, because it changes how the value is read.
   */
  public static boolean holdsSecret(String key) {
    return SECRET_KEY.matcher(key).find();
  }
}
