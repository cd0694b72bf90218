package dev.highwater.hook.expression;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelReference;
import dev.cel.common.types.OptionalType;
import dev.cel.common.values.NullValue;
import dev.cel.runtime.CelFunctionBinding;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Replaces two operations on optionals. CEL 0.15 fails on {@code body.?commits[0]}, because a
 * number fits both its overload for lists and that for maps. And its optionals never equal null, so
 * {@code body.?action != null} would pass every hook.
 */
final class OptionalOverloads {
  private static final String INDEX = "optional_dyn_index";
  private static final String IS_NULL = "optional_is_null";
  private static final String IS_NOT_NULL = "optional_is_not_null";

  static final List<CelFunctionBinding> BINDINGS =
      List.of(
          CelFunctionBinding.from(INDEX, Optional.class, Object.class, OptionalOverloads::itemOf),
          CelFunctionBinding.from(IS_NULL, Object.class, Object.class, OptionalOverloads::areNull),
          CelFunctionBinding.from(
              IS_NOT_NULL, Object.class, Object.class, (one, other) -> !areNull(one, other)));

  private static final List<List<String>> AMBIGUOUS_INDEXES =
      List.of(
          List.of("optional_list_index_int", "optional_map_index_value"),
          List.of("optional_list_optindex_optional_int", "optional_map_optindex_optional_value"));

  private OptionalOverloads() {}

  /** Returns the checked expression, with those calls bound to {@link #BINDINGS}. */
  static CelAbstractSyntaxTree applyTo(CelAbstractSyntaxTree ast, SyntaxTree tree) {
    Map<Long, CelReference> calls = new HashMap<>(ast.getReferenceMap());
    for (List<String> pair : AMBIGUOUS_INDEXES) {
      calls.replaceAll(
          (_, call) -> call.overloadIds().containsAll(pair) ? replace(call, pair, INDEX) : call);
    }
    for (SyntaxNode node : tree.nodes()) {
      boolean isEquals = node.function().equals("_==_");
      if ((isEquals || node.function().equals("_!=_")) && takesOptionalAndNull(node, ast)) {
        calls.computeIfPresent(
            node.expr.id(),
            (_, call) -> replace(call, call.overloadIds(), isEquals ? IS_NULL : IS_NOT_NULL));
      }
    }
    return CelAbstractSyntaxTree.newCheckedAst(
        ast.getExpr(), ast.getSource(), calls, ast.getTypeMap());
  }

  private static boolean takesOptionalAndNull(SyntaxNode call, CelAbstractSyntaxTree ast) {
    return call.children.stream().anyMatch(side -> side.isConstant(CelConstant.Kind.NULL_VALUE))
        && call.children.stream()
            .anyMatch(side -> ast.getType(side.expr.id()).orElse(null) instanceof OptionalType);
  }

  private static CelReference replace(CelReference call, List<String> overloads, String by) {
    return CelReference.newBuilder()
        .setName(call.name())
        .addOverloadIds(call.overloadIds().stream().filter(id -> !overloads.contains(id)).toList())
        .addOverloadIds(by)
        .build();
  }

  private static boolean areNull(Object one, Object other) {
    return JsonValueWriter.unwrap(one) instanceof NullValue
        && JsonValueWriter.unwrap(other) instanceof NullValue;
  }

  private static Optional<?> itemOf(Optional<?> optional, Object index) {
    return switch (optional.orElse(null)) {
      case null -> optional;
      case Map<?, ?> map -> Optional.ofNullable(map.get(index));
      case List<?> list when index instanceof Long at ->
          at >= 0 && at < list.size() ? Optional.of(list.get(at.intValue())) : Optional.empty();
      default -> throw new IllegalArgumentException("not a list or a map");
    };
  }
}
