package dev.highwater.net;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * Shares out the process's file descriptors, so that idle senders cannot take those that delivery
 * and the store need. An eighth is left for the operator port, brokers and the database.
 */
public record OpenFileLimit(long max) {
  /** The JVM has raised the soft limit to the hard one. */
  public static final OpenFileLimit PROCESS =
      new OpenFileLimit(
          ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                  && unix.getMaxFileDescriptorCount() > 0
              ? unix.getMaxFileDescriptorCount()
              : Long.MAX_VALUE);

  /** How many descriptors the process has open; 0 if the system does not tell. */
  public static long inUse() {
    try {
      return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
          ? unix.getOpenFileDescriptorCount()
          : 0;
    } catch (InternalError noDescriptorToCountWith) {
      return PROCESS.max;
    }
  }

  public int publicConnections() {
    return share(2);
  }

  /** Those that wait because their client has too many. */
  public int waitingConnections() {
    return share(8);
  }

  public int storeFiles() {
    return share(8);
  }

  public int attempts() {
    return share(16);
  }

  public int idleSinkConnections() {
    return share(16);
  }

  private int share(int divisor) {
    return Math.clamp(max / divisor, 1, Integer.MAX_VALUE);
  }
}
