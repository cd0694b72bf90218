package dev.highwater.testing;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Sets Awaitility's default timeout; JUnit registers it automatically. The timeout is generous for
 * busy machines and slows only failing tests.
 */
public final class TestTimeout implements BeforeAllCallback {
  public static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);

  @Override
  public void beforeAll(ExtensionContext context) {
    Awaitility.setDefaultTimeout(DEFAULT_TIMEOUT);
  }
}
