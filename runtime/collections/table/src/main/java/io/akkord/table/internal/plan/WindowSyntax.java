package io.akkord.table.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import io.akkord.table.internal.plan.syntax.Scope;
import io.akkord.table.internal.plan.syntax.Trees;
import io.akkord.table.internal.rewrite.WindowCall;
import io.akkord.table.internal.rewrite.WindowCall.Bound;
import io.akkord.table.internal.rewrite.WindowCall.Reach;
import io.akkord.table.internal.rewrite.WindowCall.Trait;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Reads calls of window functions, and the conditions that limit their results, from the engine's plan. */
final class WindowSyntax {
    private WindowSyntax() {}

    static WindowCall call(JsonNode window, Scope scope, Field result) {
        List<JsonNode> trees = Trees.arguments(window);
        List<Expression> arguments = scope.expressions(trees);
        Expression filter = scope.condition(window.path("filter_expr"));
        Expression call = scope.expression(window);
        Set<Trait> traits = traits(window);
        if (call.isVolatile()) {
            traits.add(Trait.IRREGULAR);
        }
        WindowCall.Over over = new WindowCall.Over(
                scope.expressions(window.path("partitions")),
                Trees.elements(window.path("orders"))
                        .map(order -> Modifiers.sortKey(order, scope.expression(order.path("expression"))))
                        .toList(),
                bound(window, "start"),
                bound(window, "end"));
        long offset = trees.size() < 2 ? -1 : Trees.number(trees.get(1)).orElse(-1L);
        return new WindowCall(
                window.path("function_name").asText(), arguments, filter, offset, traits, over, call, result);
    }

    private static Set<Trait> traits(JsonNode window) {
        Set<Trait> traits = EnumSet.allOf(Trait.class);
        traits.removeIf(trait -> !has(window, trait));
        return traits;
    }

    private static boolean has(JsonNode window, Trait trait) {
        return switch (trait) {
            case AGGREGATE -> Trees.type(window).equals("WINDOW_AGGREGATE");
            case DISTINCT -> window.path("distinct").asBoolean();
            case IGNORES_NULLS -> window.path("ignore_nulls").asBoolean();
            case IRREGULAR ->
                !window.path("arg_orders").isEmpty()
                        || !window.path("exclude_clause").asText().equals("NO_OTHER");
        };
    }

    private static Bound bound(JsonNode window, String side) {
        String kind = window.path(side).asText();
        Bound other = new Bound(Reach.OTHER, 0);
        return switch (kind) {
            case "UNBOUNDED_PRECEDING", "UNBOUNDED_FOLLOWING" -> new Bound(Reach.UNBOUNDED, 0);
            case "CURRENT_ROW_RANGE", "CURRENT_ROW_GROUPS" ->
                new Bound(window.path("orders").isEmpty() ? Reach.UNBOUNDED : Reach.PEERS, 0);
            case "CURRENT_ROW_ROWS" -> new Bound(Reach.ROWS, 0);
            case "EXPR_PRECEDING_ROWS", "EXPR_FOLLOWING_ROWS" ->
                Trees.number(window.path(side + "_expr"))
                        .map(rows -> new Bound(Reach.ROWS, kind.contains("PRECEDING") ? -rows : rows))
                        .orElse(other);
            default -> other;
        };
    }

    /** Returns the upper limits that a condition sets on columns, by the places of these. */
    static Map<Integer, Long> limits(JsonNode condition, List<JsonNode> columns) {
        Map<Integer, Long> limits = new TreeMap<>();
        for (JsonNode term : Trees.conjuncts(condition)) {
            List<String> sides = switch (Trees.type(term)) {
                case "COMPARE_EQUAL", "COMPARE_LESSTHAN", "COMPARE_LESSTHANOREQUALTO" -> List.of("left", "right");
                case "COMPARE_GREATERTHAN", "COMPARE_GREATERTHANOREQUALTO" -> List.of("right", "left");
                case "COMPARE_BETWEEN" -> List.of("input", "upper");
                default -> List.of();
            };
            int column = sides.isEmpty() ? -1 : columns.indexOf(Trees.withoutAlias(term.path(sides.get(0))));
            if (column >= 0) {
                Trees.number(term.path(sides.get(1))).ifPresent(limit -> limits.merge(column, limit, Math::min));
            }
        }
        return limits;
    }
}
