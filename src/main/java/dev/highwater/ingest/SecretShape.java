package dev.highwater.ingest;

import java.util.regex.Pattern;

/** Tells generated text, such as a token, from the names that people give to sources. */
final class SecretShape {
  private static final int MIN_LENGTH = 8;
  private static final int MAX_SWITCHES = 3;

  /** Longer than any word or count, or long with both letters and digits. */
  private static final Pattern ODD_RUN =
      Pattern.compile(
          "[a-z]{20}|[A-Z]{20}|\\d{20}"
              + "|(?<!\\p{Alnum})(?=\\p{Alnum}{8})(?:\\p{Alpha}++\\d|\\d++\\p{Alpha})");

  /** From letters to digits or back, or to a capital that starts no word. */
  private static final Pattern SWITCH =
      Pattern.compile("\\p{Alpha}(?=\\d)|\\d(?=\\p{Alpha})|[a-z](?=[A-Z](?![a-z]{2}))");

  /** Digits that belong to a word, or to a quantity with its unit. */
  private static final Pattern ORDINARY =
      Pattern.compile(
          "(?i)(?<=sha|[hrpe]s)(?:1|256|384|512)|(?<=base)64|(?<=oauth|http)2"
              + "|\\b(?:\\d{1,10}(?:[kmgt]i?b?|ms|[smhd]|(?:sec|min|hour|day|week|byte)[a-z]{0,5})){1,4}\\b");

  private SecretShape() {}

  /** A guess. It misses short secrets and those made of words. */
  static boolean looksGenerated(String text) {
    if (text.length() < MIN_LENGTH) {
      return false;
    }
    String rest = ORDINARY.matcher(text).replaceAll(" ");
    return ODD_RUN.matcher(rest).find() || SWITCH.matcher(rest).results().count() > MAX_SWITCHES;
  }
}
