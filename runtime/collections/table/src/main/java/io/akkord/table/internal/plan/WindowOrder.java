package io.akkord.table.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.akkord.table.internal.plan.exchange.SortKey;
import io.akkord.table.internal.plan.syntax.Field;
import io.akkord.table.internal.plan.syntax.Scope;
import io.akkord.table.internal.plan.syntax.Trees;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Lets the order of a table decide among the rows that the ORDER BY of a window leaves tied. */
public final class WindowOrder {
    /** The column with which a method numbers the rows. The method sorts by it again after its windows. */
    public static final String POSITION = "position of the row#";

    private static final Set<String> COUNTING = Set.of("row_number", "ntile", "lag", "lead");
    private static final Set<String> CHOOSING = Set.of(
            "first_value",
            "last_value",
            "nth_value",
            "first",
            "last",
            "arbitrary",
            "any_value",
            "list",
            "array_agg",
            "string_agg",
            "group_concat",
            "listagg");

    private WindowOrder() {}

    /** Whether a call depends on the order of ties, and further sort keys would not change its frame. */
    static boolean isPositional(JsonNode window) {
        String function = window.path("function_name").asText();
        String start = window.path("start").asText();
        String frame = start + " " + window.path("end").asText();
        if (!window.path("arg_orders").isEmpty()
                || frame.matches(".*ING_(RANGE|GROUPS).*")
                || window.path("exclude_clause").asText().matches("GROUP|TIES")) {
            return false;
        }
        boolean chooses = CHOOSING.contains(function);
        return COUNTING.contains(function)
                || (frame.contains("_ROWS") && (chooses || Trees.type(window).equals("WINDOW_AGGREGATE")))
                || (chooses && hasWholeFrame(window) && !window.path("distinct").asBoolean())
                || (function.equals("first_value")
                        && start.equals("UNBOUNDED_PRECEDING")
                        && !window.path("ignore_nulls").asBoolean());
    }

    private static boolean hasWholeFrame(JsonNode window) {
        String whole = window.path("orders").isEmpty() ? "UNBOUNDED.*|CURRENT_ROW_(RANGE|GROUPS)" : "UNBOUNDED.*";
        return window.path("start").asText().matches(whole)
                && window.path("end").asText().matches(whole);
    }

    /** Whether a call is computed without moving a row. */
    static boolean keepsPlaces(JsonNode window) {
        return window.path("partitions").isEmpty()
                && window.path("orders").isEmpty()
                && window.path("arg_orders").isEmpty();
    }

    /** Whether all calls have the same PARTITION BY, and none could be computed as the total of a group. */
    static boolean needOneExchange(Set<JsonNode> windows) {
        JsonNode keys = windows.iterator().next().path("partitions");
        return !keys.isEmpty()
                && windows.stream()
                        .allMatch(window -> window.path("partitions").equals(keys) && !hasWholeFrame(window));
    }

    /** Whether all calls have the same keys, and rows that are equal in these are equal in all fields. */
    static boolean tieOnlyEqualRows(Set<JsonNode> windows, List<Field> fields, Scope scope) {
        JsonNode first = windows.iterator().next();
        return windows.stream()
                        .allMatch(window -> window.path("partitions").equals(first.path("partitions"))
                                && window.path("orders").equals(first.path("orders")))
                && Stream.concat(
                                Trees.elements(first.path("partitions")),
                                Trees.elements(first.path("orders")).map(order -> order.path("expression")))
                        .flatMap(key -> scope.lookUp(key).stream())
                        .toList()
                        .containsAll(fields);
    }

    static boolean isByPosition(JsonNode window, Scope scope) {
        return scope.lookUp(window.at("/orders/0/expression"))
                .filter(field -> field.label().equals(POSITION))
                .isPresent();
    }

    /** Returns a call with further sort keys if it is positional. */
    static JsonNode breakingTies(JsonNode window, List<SortKey> keys, Scope scope) {
        if (keys.isEmpty() || !isPositional(window)) {
            return window;
        }
        ObjectNode copy = window.deepCopy();
        if (hasWholeFrame(window)
                && CHOOSING.contains(window.path("function_name").asText())) {
            copy.put("start", "UNBOUNDED_PRECEDING").put("end", "UNBOUNDED_FOLLOWING");
        }
        ArrayNode orders = copy.withArrayProperty("orders");
        for (SortKey key : keys) {
            Field field = key.value().asField().orElseThrow();
            JsonNode column = Trees.column(field.name());
            scope.define(column, field);
            if (Trees.elements(window.path("orders"))
                    .noneMatch(own -> scope.lookUp(own.path("expression"))
                            .filter(field::equals)
                            .isPresent())) {
                orders.addObject()
                        .put("type", key.isDescending() ? "DESCENDING" : "ASCENDING")
                        .put("null_order", key.hasNullsFirst() ? "NULLS FIRST" : "NULLS LAST")
                        .set("expression", column);
            }
        }
        return copy;
    }
}
