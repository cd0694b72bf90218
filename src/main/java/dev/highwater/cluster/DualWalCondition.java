package dev.highwater.cluster;

import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Matches {@code wal: dual}. */
public final class DualWalCondition implements Condition {
  /** As lenient as enum binding, or a trailing space would silently leave hooks with one copy. */
  public static boolean isDual(Environment environment) {
    return environment
        .getProperty("highwater.wal", "")
        .replaceAll("\\P{Alnum}", "")
        .equalsIgnoreCase("dual");
  }

  @Override
  public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
    return isDual(context.getEnvironment());
  }
}
