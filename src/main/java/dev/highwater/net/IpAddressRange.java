package dev.highwater.net;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An immutable CIDR range or single address. Never uses DNS. An IPv4-mapped IPv6 address counts as
 * IPv4.
 */
public final class IpAddressRange {
  private static final Pattern IPV4 =
      Pattern.compile(
          "(?:(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)\\.){3}(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)");
  private static final Pattern IPV6 = Pattern.compile("[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*");
  private static final int MAX_ADDRESS_LENGTH = 45;

  private final byte[] network;
  private final int bits;

  /** The range around an address, whose host bits are ignored. */
  IpAddressRange(byte[] address, int bits) {
    this.bits = bits;
    this.network = masked(address);
  }

  /**
   * Parses a range.
   *
   * @throws IllegalArgumentException if it is invalid or has host bits set, which suggests a typo
   */
  public static IpAddressRange parse(String text) {
    return parse("", text);
  }

  /**
   * Parses a list of ranges.
   *
   * @param key the setting, for error messages
   * @throws IllegalArgumentException at the first invalid range
   */
  public static List<IpAddressRange> parseAll(String key, List<String> texts) {
    List<IpAddressRange> ranges = new ArrayList<>();
    for (int i = 0; i < texts.size(); i++) {
      ranges.add(parse(key + "[" + i + "]: ", texts.get(i)));
    }
    return List.copyOf(ranges);
  }

  /** Parses ranges that are constants of the program. */
  public static List<IpAddressRange> listOf(String... texts) {
    return Arrays.stream(texts).map(IpAddressRange::parse).toList();
  }

  private static IpAddressRange parse(String where, String text) {
    int slash = text.indexOf('/');
    InetAddress address = address(slash < 0 ? text : text.substring(0, slash));
    if (address == null) {
      throw notARange(where);
    }
    byte[] network = address.getAddress();
    int bits = slash < 0 ? network.length * 8 : prefix(text, slash + 1);
    if (bits < 0 || bits > network.length * 8) {
      throw notARange(where);
    }
    var range = new IpAddressRange(network, bits);
    if (!Arrays.equals(network, range.network)) {
      throw new IllegalArgumentException(
          where + "has host bits set; write the first address of the range");
    }
    return range;
  }

  private static int prefix(String text, int from) {
    int digits = text.length() - from;
    if (digits < 1 || digits > 3) {
      return -1;
    }
    int bits = 0;
    for (int i = from; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < '0' || c > '9') {
        return -1;
      }
      bits = 10 * bits + (c - '0');
    }
    return bits;
  }

  private static IllegalArgumentException notARange(String where) {
    return new IllegalArgumentException(
        where + "is not a range of addresses such as 10.0.0.0/8, 203.0.113.7 or 2001:db8::/32");
  }

  /** Parses an IP literal without port, brackets or zone; returns null if it is invalid. */
  public static @Nullable InetAddress address(String text) {
    if (text.length() > MAX_ADDRESS_LENGTH
        || !(IPV4.matcher(text).matches() || IPV6.matcher(text).matches())) {
      return null;
    }
    try {
      return InetAddress.ofLiteral(text);
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  public boolean contains(InetAddress address) {
    return contains(address.getAddress());
  }

  /** Takes an address of 4 or 16 bytes. The 16 bytes of an IPv4-mapped address count as IPv6. */
  public boolean contains(byte[] address) {
    return address.length == network.length && Arrays.equals(network, masked(address));
  }

  public static boolean anyContains(List<IpAddressRange> ranges, InetAddress address) {
    return anyContains(ranges, address.getAddress());
  }

  public static boolean anyContains(List<IpAddressRange> ranges, byte[] address) {
    for (IpAddressRange range : ranges) {
      if (range.contains(address)) {
        return true;
      }
    }
    return false;
  }

  private byte[] masked(byte[] address) {
    byte[] masked = new byte[address.length];
    for (int i = 0; i < address.length; i++) {
      int left = Math.clamp(bits - 8L * i, 0, 8);
      masked[i] = (byte) (address[i] & (0xFF << (8 - left)));
    }
    return masked;
  }

  @Override
  public String toString() {
    try {
      InetAddress first = InetAddress.getByAddress(network);
      String text = first.getHostAddress();
      return bits == network.length * 8 ? text : text + "/" + bits;
    } catch (UnknownHostException e) {
      throw new IllegalStateException("an IP address must have 4 or 16 bytes", e);
    }
  }
}
