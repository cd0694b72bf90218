package dev.highwater.sink.redis;

import java.io.IOException;
import java.util.Set;

/** A server refused a connection or a command. The message is ours, never the server's. */
final class RedisRefusedException extends IOException {

  // These have spaces, which the code of an error reply cannot have.
  static final String NO_DATABASE = "no database";
  static final String AUTH_FAILED = "auth failed";
  static final String NO_AUTH_COMMAND = "no auth command";
  static final String NO_XADD_COMMAND = "no xadd command";
  static final String SENTINEL_LOGIN = "sentinel login";
  static final String SENTINEL_PERMISSION = "sentinel permission";
  static final String UNKNOWN_MASTER = "unknown master";
  static final String NO_CLUSTER = "no cluster";

  static final String READ_ONLY = "READONLY";
  static final String CLUSTER_DOWN = "CLUSTERDOWN";

  /** The message for the code {@code OOM}. A command's own size counts toward that memory. */
  static final String OUT_OF_MEMORY = "the server is out of memory";

  private static final Set<String> DURING_FAILOVER =
      Set.of(
          READ_ONLY,
          CLUSTER_DOWN,
          "MOVED",
          "ASK",
          "TRYAGAIN",
          "LOADING",
          "MASTERDOWN",
          "NOREPLICAS");

  private final String code;

  /** Takes the first word of an error reply, or one of the constants. */
  RedisRefusedException(String code) {
    super(describe(code));
    this.code = code;
  }

  static boolean isUnknownCommand(RedisReply.ErrorReply error) {
    return error.message().startsWith("ERR unknown command");
  }

  String code() {
    return code;
  }

  /** Whether a failover or the move of a slot causes it, and ends it. */
  boolean occursDuringFailover() {
    return DURING_FAILOVER.contains(code);
  }

  private static String describe(String code) {
    return switch (code) {
      case "WRONGPASS" -> "the server refuses the credentials";
      case AUTH_FAILED -> "the server refuses the credentials, or has no password set";
      case NO_AUTH_COMMAND -> "the server has no command AUTH";
      case NO_XADD_COMMAND ->
          "the server has no command XADD; it is disabled, or older than Redis 5, or a sentinel, which needs sentinel-master";
      case "DENIED" -> "the server is in protected mode";
      case "NOAUTH" -> "the server asks for credentials";
      case "NOPERM" -> "the user may not append to the stream";
      case NO_DATABASE -> "the database does not exist, or the user may not select it";
      case "WRONGTYPE" -> "the stream's key holds another data type";
      case "OOM" -> OUT_OF_MEMORY;
      case READ_ONLY -> "the server is a replica";
      case "MOVED" ->
          "this cluster node does not serve the stream's key; check that cluster is true";
      case "ASK" ->
          "the stream's slot is being migrated; finish the resharding, or run redis-cli --cluster fix";
      case CLUSTER_DOWN, "TRYAGAIN" -> "this cluster node does not serve the stream's key";
      case "LOADING", "MASTERDOWN", "BUSY" -> "the server is not ready";
      case "MISCONF" -> "the server cannot write to its disk";
      case "NOREPLICAS" -> "the server has too few replicas";
      case SENTINEL_LOGIN -> "the sentinel refuses the login; check sentinel-password";
      case SENTINEL_PERMISSION ->
          "the sentinel's user may not run SENTINEL GET-MASTER-ADDR-BY-NAME";
      case UNKNOWN_MASTER -> "url is not a sentinel that knows sentinel-master";
      case NO_CLUSTER -> "url is not a cluster node, or the user may not run CLUSTER SLOTS";
      default -> "refused by the server";
    };
  }
}
