package dev.highwater.testing;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Collects the old generation between test classes, once half of its free room is used up; JUnit
 * registers it automatically. On a busy machine a full collection stops the JVM for seconds, and
 * within a test that outlasts the program's timeouts for servers in the same JVM.
 */
public final class EarlyFullCollection implements BeforeAllCallback {
  @Override
  public void beforeAll(ExtensionContext context) {
    if (context.getEnclosingTestClasses().isEmpty()
        && ManagementFactory.getMemoryPoolMXBeans().stream().anyMatch(EarlyFullCollection::isDue)) {
      System.gc();
    }
  }

  private static boolean isDue(MemoryPoolMXBean pool) {
    if (!pool.getName().equals("Tenured Gen")) {
      return false;
    }
    MemoryUsage now = pool.getUsage();
    return now.getUsed() > (pool.getCollectionUsage().getUsed() + now.getMax()) / 2;
  }
}
