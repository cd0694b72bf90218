package dev.highwater.sink.egress;

import dev.highwater.hook.SourceRef;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the egress policy for a source, according to who defined the source. Null stands for a
 * destination, which the operator defines.
 */
@FunctionalInterface
public interface EgressPolicySelector {
  /** Returns the source's present policy, which is the same instance until a reload changes it. */
  EgressPolicy policyFor(@Nullable SourceRef source);

  /**
   * Whether the operator defined the source. Only then may its sinks use the machine's credentials
   * and files, however permissive the egress policy is.
   */
  default boolean isOperatorDefined(@Nullable SourceRef source) {
    return policyFor(source).equals(EgressPolicy.ANY);
  }
}
