package io.akkord.table.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.table.internal.plan.syntax.Scope;
import io.akkord.table.internal.plan.syntax.Trees;
import java.util.stream.DoubleStream;

/** Which share of rows is expected to meet a condition: values are taken to be equally frequent and independent, as in System R. */
final class Selectivity {
    private static final double UNKNOWN = 0.4;
    private static final double PATTERN = 0.1;
    private static final double MOST = 0.9;

    /** Where nothing is known of a column, it counts as having as many values as rows; few have. */
    private static final double RAREST = 0.001;

    private Selectivity() {}

    static double of(JsonNode condition, Scope scope) {
        JsonNode children = condition.path("children");
        DoubleStream each = Trees.elements(children).mapToDouble(child -> of(child, scope));
        return switch (Trees.type(condition)) {
            case "CONJUNCTION_AND" -> each.reduce(1, (a, b) -> a * b);
            case "CONJUNCTION_OR" -> Math.min(1, each.sum());
            case "OPERATOR_NOT" -> Math.max(UNKNOWN, 1 - each.sum());
            case "COMPARE_EQUAL" -> ofOneValue(condition.path("left"), scope);
            case "COMPARE_IN" -> Math.min(1, (children.size() - 1) * ofOneValue(children.get(0), scope));
            case "COMPARE_BETWEEN" -> UNKNOWN * UNKNOWN;
            case "OPERATOR_IS_NOT_NULL", "COMPARE_NOTEQUAL", "COMPARE_NOT_IN" -> MOST;
            case "FUNCTION" -> Trees.function(condition).startsWith("!") ? MOST : PATTERN;
            default -> UNKNOWN;
        };
    }

    private static double ofOneValue(JsonNode column, Scope scope) {
        return scope.lookUp(column)
                .map(field -> Math.max(RAREST, 1 / field.distinct()))
                .orElse(PATTERN);
    }
}
