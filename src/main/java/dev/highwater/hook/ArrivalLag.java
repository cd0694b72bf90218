package dev.highwater.hook;

/**
 * How much later a hook arrived than its id says; negative if earlier. A member that starts without
 * the database must guess the time, and learns its error too late to change the id. It records the
 * error among the headers of the uploaded hook, as a {@link HookPart} is, for the member that
 * delivers it.
 */
public final class ArrivalLag {
  private static final String HEADER = "highwater:arrival-lag";

  /** Members' clocks differ by as much anyway. */
  private static final long MIN_MILLIS = 10;

  private ArrivalLag() {}

  /** The recorded milliseconds; usually 0. */
  public static long of(Hook.Content hook) {
    String millis = hook.headers().first(HEADER);
    return millis == null ? 0 : Long.parseLong(millis);
  }

  public static Hook.Content recordIn(Hook.Content hook, long millis) {
    return Math.abs(millis) < MIN_MILLIS
        ? hook
        : hook.with(hook.headers().plus(HEADER, Long.toString(millis)));
  }
}
