package dev.highwater.testing;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * Keeps a skipped test skipped; JUnit registers it automatically. JUnit tears down even if the
 * set-up was aborted, and a field that was never assigned would turn the skip into a failure.
 */
public final class TearDownAfterSkip implements LifecycleMethodExecutionExceptionHandler {
  @Override
  public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable thrown)
      throws Throwable {
    rethrowUnlessSkipped(context, thrown);
  }

  @Override
  public void handleAfterAllMethodExecutionException(ExtensionContext context, Throwable thrown)
      throws Throwable {
    rethrowUnlessSkipped(context, thrown);
  }

  private static void rethrowUnlessSkipped(ExtensionContext context, Throwable thrown)
      throws Throwable {
    boolean skipped = context.getExecutionException().orElse(null) instanceof TestAbortedException;
    if (!skipped || !(thrown instanceof NullPointerException)) {
      throw thrown;
    }
  }
}
