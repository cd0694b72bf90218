package dev.highwater.net;

import java.net.IDN;

/**
 * Undoes what Apache's HTTP client does to a host that starts with {@code xn--}. It decodes the
 * name to Unicode, which no resolver, proxy or list of hosts knows.
 */
public final class HostNames {
  private HostNames() {}

  /** Returns the name as its URL has it. */
  public static String toAscii(String name) {
    return name.chars().allMatch(c -> c < 0x80) ? name : IDN.toASCII(name);
  }
}
