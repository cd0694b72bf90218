package dev.highwater.net;

import java.util.TimeZone;

/**
 * The JDBC driver sends the JVM's default time zone at login, and has no setting for another. A
 * server that lacks that name, such as Asia/Calcutta on recent Debian, refuses the login.
 */
public final class PostgresTimeZone {
  private PostgresTimeZone() {}

  /** Call before a login. The log keeps its zone, which it has read at startup. */
  public static void useUtc() {
    TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
  }
}
