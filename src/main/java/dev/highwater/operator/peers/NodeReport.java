package dev.highwater.operator.peers;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What only a member itself knows. Stored as JSON, so component names must not change.
 *
 * @param reconciling whether it is still comparing its store with the database
 * @param unreplicated hooks that it has yet to upload
 * @param outbox batches of outcomes that it has yet to upload
 * @param standby copies that it keeps until another member has fsynced them
 * @param settings null until it has reported
 * @param clockSkewSeconds how far its own clock is ahead of the database's; null if unknown
 * @param version its release; empty until it has reported
 */
public record NodeReport(
    boolean draining,
    boolean reconciling,
    long pending,
    long deadLetters,
    long unreplicated,
    long outbox,
    long standby,
    PeerSettings.@Nullable Report settings,
    @Nullable Long clockSkewSeconds,
    String version) {
  public static final NodeReport EMPTY =
      new NodeReport(false, false, 0, 0, 0, 0, 0, null, null, "");

  public NodeReport {
    // The stored report of a dead member of 1.0.0 has none.
    version = Objects.requireNonNullElse(version, "");
  }
}
