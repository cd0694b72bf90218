package dev.highwater.pull;

import dev.highwater.dispatch.PullAddress;
import dev.highwater.hook.SourceRef;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the path of a pull call says. */
record PullRoute(PullAddress address, Action action) {
  static final String PREFIX = "/pull/";

  /** A call, with the fields of its body. */
  enum Action {
    LEASE("max", "wait", "lease"),
    ACK("leases"),
    NACK("leases", "delay", "dead", "reason"),
    EXTEND("leases", "lease");

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    final List<String> fields;

    Action(String... fields) {
      this.fields = List.of(fields);
    }

    /** A call that waits keeps its body, and has no list in it. */
    int maxBodyBytes() {
      return this == LEASE ? 4 << 10 : 1 << 20;
    }
  }

  /** Returns null if the path, which starts with {@link #PREFIX}, has no route's shape. */
  static @Nullable PullRoute parse(String path) {
    // A base URL often ends with a slash, which a client may repeat before the action.
    String[] parts =
        Stream.of(path.substring(PREFIX.length()).split("/", -1))
            .filter(part -> !part.isEmpty())
            .toArray(String[]::new);
    if (parts.length < 3
        || parts.length > 4
        || !SourceRef.isName(parts[0])
        || !SourceRef.isName(parts[1])) {
      return null;
    }
    Action action = parts.length == 3 ? Action.LEASE : actionOf(parts[3]);
    return action == null
        ? null
        : new PullRoute(new PullAddress(new SourceRef(parts[0], parts[1]), parts[2]), action);
  }

  private static @Nullable Action actionOf(String name) {
    return switch (name) {
      case "ack" -> Action.ACK;
      case "nack" -> Action.NACK;
      case "extend" -> Action.EXTEND;
      default -> null;
    };
  }
}
