package dev.highwater.hook.expression;

import dev.cel.common.internal.ComparisonFunctions;
import dev.cel.runtime.CelFunctionBinding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * Replaces the comparisons of a double with an int, for which CEL 0.15 puts -0.0 below 0, and NaN
 * above all.
 */
final class MixedComparisons {

  private static final Map<String, IntPredicate> ORDERS =
      Map.of(
          "less",
          order -> order < 0,
          "less_equals",
          order -> order <= 0,
          "greater",
          order -> order > 0,
          "greater_equals",
          order -> order >= 0);

  private MixedComparisons() {}

  /** Whether one of the {@link #bindings} takes the place of that standard overload. */
  static boolean replaces(Object overload) {
    return overload instanceof Enum<?> named
        && named.name().matches("(LESS|GREATER)(_EQUALS)?_(DOUBLE_INT64|INT64_DOUBLE)");
  }

  static List<CelFunctionBinding> bindings() {
    List<CelFunctionBinding> all = new ArrayList<>();
    ORDERS.forEach(
        (name, holds) -> {
          all.add(
              CelFunctionBinding.from(
                  name + "_double_int64",
                  Double.class,
                  Long.class,
                  (left, right) -> !left.isNaN() && holds.test(compare(left, right))));
          all.add(
              CelFunctionBinding.from(
                  name + "_int64_double",
                  Long.class,
                  Double.class,
                  (left, right) -> !right.isNaN() && holds.test(-compare(right, left))));
        });
    return all;
  }

  private static int compare(double one, long other) {
    return ComparisonFunctions.compareDoubleInt(one == 0 ? 0 : one, other);
  }

  /** The value as equality must see it. */
  static Object withoutNegativeZero(Object value) {
    return value.equals(-0.0) ? Double.valueOf(0) : value;
  }
}
