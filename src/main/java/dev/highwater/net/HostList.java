package dev.highwater.net;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Hosts in the notation of {@code NO_PROXY}, separated by commas or spaces. Immutable.
 *
 * <p>A name covers its subdomains, with or without a leading {@code .} or {@code *.}. An address or
 * range matches only a host that is written as an address. A name or address may have a port.
 * {@code *} matches everything.
 */
final class HostList {

  static final int MAX_NAME_LENGTH = 254;

  private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:]*):(\\d{1,5})");
  private static final Pattern NAME = Pattern.compile("(?:\\*?\\.)?([\\w-]+(?:\\.[\\w-]+)*)\\.?");
  private static final Pattern RANGE = Pattern.compile("(.+)/(\\d{1,3})");
  private static final Pattern IPV4_WILDCARD = Pattern.compile("((?:\\d+\\.){1,3})\\*(?:\\.\\*)*");
  private static final Pattern LITERAL = Pattern.compile("(?:\\d+\\.){3}\\d+|.*:.*");
  private static final int ANY_PORT = -1;

  private final List<Entry> entries = new ArrayList<>();

  private record Entry(Predicate<String> host, int port) {}

  /** Throws {@link IllegalArgumentException}, starting with {@code key}, for an invalid entry. */
  HostList(String key, List<String> texts) {
    for (String text : String.join(",", texts).split("[,\\s]+", -1)) {
      if (text.isEmpty()) {
        continue;
      }
      Matcher withPort = WITH_PORT.matcher(text);
      boolean hasPort = withPort.matches();
      Predicate<String> host = parse((hasPort ? withPort.group(1) : text).toLowerCase(Locale.ROOT));
      if (host == null) {
        throw new IllegalArgumentException(
            key
                + " has an entry that is not a name, address or range such as .example.com or 10.0.0.0/8");
      }
      entries.add(new Entry(host, hasPort ? Integer.parseInt(withPort.group(2)) : ANY_PORT));
    }
  }

  boolean contains(String host, int port) {
    String name = host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
    return entries.stream()
        .anyMatch(entry -> (entry.port == ANY_PORT || entry.port == port) && entry.host.test(name));
  }

  private static @Nullable Predicate<String> parse(String text) {
    if (text.equals("*")) {
      return _ -> true;
    }
    Matcher range = RANGE.matcher(text);
    if (range.matches()) {
      return range(address(range.group(1)), Integer.parseInt(range.group(2)));
    }
    Matcher wildcard = IPV4_WILDCARD.matcher(text);
    if (wildcard.matches()) {
      String prefix = wildcard.group(1);
      return host -> host.startsWith(prefix) && address(host) != null;
    }
    if (LITERAL.matcher(text).matches()) {
      byte[] address = address(text);
      return address == null ? null : range(address, address.length * 8);
    }
    Matcher name = NAME.matcher(text);
    if (text.length() > MAX_NAME_LENGTH || !name.matches()) {
      return null;
    }
    String domain = name.group(1);
    return host -> host.equals(domain) || host.endsWith("." + domain);
  }

  private static @Nullable Predicate<String> range(byte @Nullable [] start, int bits) {
    if (start == null || bits > start.length * 8) {
      return null;
    }
    var range = new IpAddressRange(start, bits);
    return host -> {
      byte[] address = address(host);
      return address != null && range.contains(address);
    };
  }

  private static byte @Nullable [] address(String text) {
    try {
      return LITERAL.matcher(text).matches() ? InetAddress.ofLiteral(text).getAddress() : null;
    } catch (IllegalArgumentException e) {
      return null;
    }
  }
}
