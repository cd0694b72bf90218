package dev.highwater.hook;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Hides known credentials in a consumer's text: whole or in part, in Base64, hex or a list of
 * bytes, and under up to two layers of JSON, URL or HTML escaping on either side of that. Takes
 * time linear in the text. Immutable.
 */
public final class CredentialMasker {

  public static final String HIDDEN = RequestSecrets.HIDDEN;

  /** Any run of this many characters of a credential is hidden, in either case. */
  private static final int FRAGMENT = 12;

  /** Such a value cannot be told from ordinary text, and protects nothing. */
  private static final Pattern TRIVIAL = Pattern.compile(".{1,2}|\\p{L}{3}|\\d{3}");

  /** Such a value is hidden only where it is not part of a longer word. */
  private static final Pattern SHORT_WORD = Pattern.compile("\\p{L}{1,7}");

  /** Both alphabets, with line breaks that may be escaped. Six digits hold four bytes. */
  private static final Pattern BASE64 = Pattern.compile("[\\w+/\\r\\n\\\\-]{6,}");

  /** A number in a list of bytes, as Node, Go and Java print a body. Line breaks may be escaped. */
  private static final Pattern LISTED_BYTE =
      Pattern.compile("(?:\\\\[nt]|(?<!\\w))(?:0x)?(\\p{XDigit}{1,3})(?!\\w)");

  private static final String BASE64_DIGITS =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

  private final Set<String> spellings = new HashSet<>();
  private final Set<String> fragments = new HashSet<>();

  public CredentialMasker(Collection<String> credentials) {
    for (String credential : credentials) {
      if (credential.isEmpty() || TRIVIAL.matcher(credential).matches()) {
        continue;
      }
      byte[] bytes = credential.getBytes(UTF_8);
      spellings.add(credential);
      spellings.add(HexFormat.of().formatHex(bytes));
      spellings.add(HexFormat.of().withUpperCase().formatHex(bytes));
      spellings.add(new String(bytes, ISO_8859_1));
      // As in a form; its percent signs are an escape layer.
      spellings.add(new String(bytes, ISO_8859_1).replace(' ', '+'));
    }
    for (String spelling : spellings) {
      for (int at = 0; at + FRAGMENT <= spelling.length(); at++) {
        fragments.add(lowerCase(spelling.substring(at, at + FRAGMENT)));
      }
    }
  }

  /**
   * Replaces each credential with {@value #HIDDEN}.
   *
   * @param isCut whether the text may end in the middle of one
   */
  public String mask(String text, boolean isCut) {
    if (spellings.isEmpty()) {
      return text;
    }
    var hidden = new BitSet();
    TextLayer plain = markAndUnescape(TextLayer.of(text, isCut), hidden);
    for (Matcher run = BASE64.matcher(plain.text()); run.find(); ) {
      // The encoded text may start at any of four alignments within the run.
      for (int skip = 0; skip < 4; skip++) {
        var _ = markAndUnescape(decodeBase64(plain, run.start() + skip, run.end()), hidden);
      }
    }
    var _ = markAndUnescape(decodeListedBytes(plain, 10), hidden);
    var _ = markAndUnescape(decodeListedBytes(plain, 16), hidden);
    var masked = new StringBuilder();
    int from = 0;
    for (int at = hidden.nextSetBit(0); at >= 0; at = hidden.nextSetBit(from)) {
      masked.append(text, from, at).append(HIDDEN);
      from = hidden.nextClearBit(at);
    }
    return masked.append(text, from, text.length()).toString();
  }

  /** Returns the innermost layer. */
  private TextLayer markAndUnescape(TextLayer outer, BitSet hidden) {
    return outer.forEachLayer(layer -> mark(layer, hidden));
  }

  private void mark(TextLayer layer, BitSet hidden) {
    String text = layer.text();
    for (int at = 0; at < text.length(); at++) {
      String run = text.substring(at, Math.min(at + FRAGMENT, text.length()));
      if (fragments.contains(lowerCase(run))
          || (layer.isCut() && run.length() < FRAGMENT && startsCredential(run))) {
        layer.mark(at, at + run.length(), hidden);
      }
    }
    for (String spelling : spellings) {
      if (spelling.length() < FRAGMENT && text.contains(spelling)) {
        boolean isShortWord = !layer.isDecoded() && SHORT_WORD.matcher(spelling).matches();
        for (int at = text.indexOf(spelling); at >= 0; at = text.indexOf(spelling, at + 1)) {
          int end = at + spelling.length();
          if (!isShortWord || isWord(text, at, end)) {
            layer.mark(at, end, hidden);
          }
        }
      }
    }
  }

  private static String lowerCase(String text) {
    return text.toLowerCase(Locale.ROOT);
  }

  /** The letter of an escape such as {@code \n} does not count. */
  private static boolean isWord(String text, int start, int end) {
    boolean afterLetter =
        start > 0
            && Character.isLetter(text.charAt(start - 1))
            && !text.startsWith("\\", start - 2);
    return !afterLetter && (end == text.length() || !Character.isLetter(text.charAt(end)));
  }

  private boolean startsCredential(String text) {
    return spellings.stream().anyMatch(spelling -> spelling.startsWith(text));
  }

  /** Gives one character for each byte. */
  private static TextLayer decodeBase64(TextLayer layer, int from, int to) {
    var text = new StringBuilder();
    int[] starts = new int[to - from];
    int[] ends = new int[to - from];
    int bits = 0;
    int bitCount = 0;
    int previous = from;
    for (int at = from; at < to; at++) {
      char c = layer.text().charAt(at);
      int digit = BASE64_DIGITS.indexOf(c == '-' ? '+' : c == '_' ? '/' : c);
      if (digit >= 0 && !layer.text().startsWith("\\", at - 1)) {
        bits = bits << 6 | digit;
        bitCount += 6;
        if (bitCount >= 8) {
          bitCount -= 8;
          starts[text.length()] = layer.starts()[previous];
          ends[text.length()] = layer.ends()[at];
          text.append((char) (bits >> bitCount & 0xFF));
        }
        previous = at;
      }
    }
    boolean isCut = layer.isCut() && to == layer.text().length();
    return new TextLayer(text.toString(), starts, ends, isCut, true);
  }

  /** Gives one character for each number, whatever lies between them. */
  private static TextLayer decodeListedBytes(TextLayer layer, int radix) {
    var text = new StringBuilder();
    int[] starts = new int[layer.text().length()];
    int[] ends = new int[starts.length];
    int length = layer.text().length();
    int end = 0;
    for (Matcher number = LISTED_BYTE.matcher(layer.text()); number.find(); ) {
      end = number.end();
      String digits = number.group(1);
      if (!(layer.isCut() && end == length)
          && digits.chars().allMatch(digit -> Character.digit(digit, radix) >= 0)) {
        starts[text.length()] = layer.starts()[number.start(1)];
        ends[text.length()] = layer.ends()[end - 1];
        text.append((char) Integer.parseInt(digits, radix));
      }
    }
    return new TextLayer(text.toString(), starts, ends, layer.isCut() && end + 2 >= length, true);
  }
}
