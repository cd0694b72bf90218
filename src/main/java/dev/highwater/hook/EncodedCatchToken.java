package dev.highwater.hook;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;

/** Finds a catch URL's token within Base64, as in a JWT whose audience is that URL. */
public final class EncodedCatchToken {
  /** Whole groups of three bytes in place of others, so that the Base64 around them stays valid. */
  public static final String MASK = encode("-" + RequestSecrets.HIDDEN);

  /** The whole groups that a token has wherever it starts. Four of its characters are left. */
  private static final int COVERED_LENGTH = 39;

  private EncodedCatchToken() {}

  /** One text for each alignment, the same in both alphabets; none without a catch URL. */
  public static List<String> formsIn(Hook.Content hook) {
    String token = hook.target().contains("/in/") ? HookPath.tokenOf(hook) : null;
    return token == null
        ? List.of()
        : IntStream.range(0, 3)
            .mapToObj(start -> encode(token.substring(start, start + COVERED_LENGTH)))
            .toList();
  }

  private static String encode(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(ISO_8859_1));
  }
}
