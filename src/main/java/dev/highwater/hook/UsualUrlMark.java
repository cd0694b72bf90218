package dev.highwater.hook;

/**
 * Marks a request that came to the usual URL of an unverified source after catch URLs had replaced
 * it. It counts as failed, although no token in it was checked, so its consumer may still have to.
 */
public final class UsualUrlMark {
  private static final String HEADER = "highwater:usual-url";

  private UsualUrlMark() {}

  public static boolean isOn(Hook.Content hook) {
    return hook.headers().first(HEADER) != null;
  }

  public static Hook.Content recordIn(Hook.Content hook) {
    return hook.with(hook.headers().plus(HEADER, "true"));
  }
}
