package dev.highwater.operator.hook;

import dev.highwater.body.masking.MaskedBody;
import dev.highwater.hook.Hook;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A hook with the body that a download or an export sends.
 *
 * @param masked {@code values} or {@code whole}; null if the body is as received
 */
public record ShownBody(Hook.Content hook, @Nullable String masked) {

  /** Call within {@code ReadBudget.retrying}. Only an admin may ask for the exact body. */
  public static ShownBody of(Hook.Content hook, HookRedactor secrets, boolean exact) {
    return exact ? new ShownBody(hook, null) : of(hook, secrets.masked(hook), secrets);
  }

  /**
   * The masked body.
   *
   * @param shown the hook with its headers masked, because a download repeats the Content-Type
   */
  static ShownBody of(Hook.Content hook, Hook.Content shown, HookRedactor secrets) {
    MaskedBody body = secrets.maskedBody(hook);
    if (body.extent() == MaskedBody.Extent.NONE) {
      return new ShownBody(shown, null);
    }
    return new ShownBody(
        body.extent() == MaskedBody.Extent.WHOLE
            ? secrets.masked(body.readable())
            : shown.with(body.encoded()),
        body.extent().name().toLowerCase(Locale.ROOT));
  }
}
