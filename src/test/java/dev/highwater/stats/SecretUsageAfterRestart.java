package dev.highwater.stats;

import static java.util.Objects.requireNonNull;

import dev.highwater.source.SourceDirectory;
import dev.highwater.store.StoreException;
import dev.highwater.store.codec.SecretUseValue.Times;
import java.time.InstantSource;
import java.util.List;
import org.springframework.context.ApplicationContext;

/** Reads the times of a source's secrets as a node would that has nothing in memory. */
public final class SecretUsageAfterRestart {
  private SecretUsageAfterRestart() {}

  public static List<Times> of(ApplicationContext node, String source) throws StoreException {
    SourceDirectory sources = node.getBean(SourceDirectory.class);
    return new SecretUsage(sources, node.getBean(StatsStore.class), InstantSource.system())
        .of(requireNonNull(sources.find("default", source)));
  }
}
