package dev.highwater.sink.redis;

import io.lettuce.core.protocol.CommandType;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The limits on size that a server tells of.
 *
 * @param setting names {@code maxBytes}
 * @param clientsBytes the memory that all clients share, or 0 for no limit
 */
record RedisServerLimits(long maxBytes, String setting, long clientsBytes) {
  private static final String BULK = "proto-max-bulk-len";
  private static final String BUFFER = "client-query-buffer-limit";

  private static final String CLIENTS = "maxmemory-clients";

  /**
   * The limits for one client cannot be below 1 MiB. The buffer also holds the start of the next
   * command.
   */
  private static final int ALWAYS_ACCEPTED_BYTES = 1_000_000;

  /** The server raises a lower {@code maxmemory-clients} to this. */
  private static final int MIN_CLIENTS_BYTES = 128 * 1024;

  static final RedisServerLimits UNKNOWN = new RedisServerLimits(Long.MAX_VALUE, BULK, 0);

  /** Asks the server, which an ACL or a managed service may forbid. */
  static RedisServerLimits of(RedisConnection connection) throws IOException, InterruptedException {
    long bulk = configOf(connection, BULK).number();
    if (bulk < 0) {
      return UNKNOWN;
    }
    // The buffer holds the body with its line end.
    long buffer = configOf(connection, BUFFER).number() - 2;
    return buffer > 0 && buffer < bulk
        ? new RedisServerLimits(buffer, BUFFER, clientsBytesOf(connection))
        : new RedisServerLimits(bulk, BULK, clientsBytesOf(connection));
  }

  private static long clientsBytesOf(RedisConnection connection)
      throws IOException, InterruptedException {
    RedisReply limit = configOf(connection, CLIENTS);
    if (limit instanceof RedisReply.Text(var text) && text.matches("[0-9]{1,3}%")) {
      long percent = Long.parseLong(text.replace("%", ""));
      return atLeastTheFloor(configOf(connection, "maxmemory").number() / 100 * percent);
    }
    return atLeastTheFloor(limit.number());
  }

  private static long atLeastTheFloor(long clientsBytes) {
    return clientsBytes <= 0 ? 0 : Math.max(clientsBytes, MIN_CLIENTS_BYTES);
  }

  private static RedisReply configOf(RedisConnection connection, String name)
      throws IOException, InterruptedException {
    return connection.execute(CommandType.CONFIG, "GET", name).at(1);
  }

  /** The setting under which the body can never fit; null if there is none. */
  @Nullable String exceededBy(int bytes) {
    return bytes > maxBytes ? setting : clientsBytes > 0 && bytes >= clientsBytes ? CLIENTS : null;
  }

  /** What needs no trial. */
  long safeBytes() {
    return clientsBytes == 0
        ? ALWAYS_ACCEPTED_BYTES
        : Math.min(ALWAYS_ACCEPTED_BYTES, clientsBytes / 4);
  }

  /** If not, only a trial shows whether the server takes a body. */
  boolean areCertain() {
    return maxBytes < Long.MAX_VALUE && clientsBytes == 0;
  }

  /** What a connection that is lost on a large body points to. */
  String suspectSettings() {
    return clientsBytes > 0 ? CLIENTS : BULK + ", " + BUFFER + " and " + CLIENTS;
  }
}
