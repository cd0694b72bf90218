package dev.highwater.config;

import java.util.function.BiConsumer;

/**
 * Values that are refused in a settings file and in an API write, but with which a source that is
 * already stored must still load. The scope is the current thread's.
 */
public final class SettingFlaws {
  private static final ScopedValue<BiConsumer<String, String>> TOLERATED =
      ScopedValue.newInstance();

  private SettingFlaws() {}

  /**
   * Reports a flaw. Neither text may hold a secret.
   *
   * @return true while a stored source is loaded, so the caller goes on with the value; otherwise
   *     the caller refuses it
   */
  public static boolean tolerates(String key, String problem) {
    if (!TOLERATED.isBound()) {
      return false;
    }
    TOLERATED.get().accept(key, problem);
    return true;
  }

  public static boolean isLoadingStoredSource() {
    return TOLERATED.isBound();
  }

  /** Loads a stored source, and passes on the key and the problem of each flaw. */
  public static <T, X extends Throwable> T collect(
      BiConsumer<String, String> flaws, ScopedValue.CallableOp<T, X> load) throws X {
    return ScopedValue.where(TOLERATED, flaws).call(load);
  }

  /** Reads settings that were accepted earlier. An enclosing {@link #collect} gets their flaws. */
  public static <T, X extends Throwable> T tolerating(ScopedValue.CallableOp<T, X> read) throws X {
    return TOLERATED.isBound() ? read.call() : collect((_, _) -> {}, read);
  }
}
