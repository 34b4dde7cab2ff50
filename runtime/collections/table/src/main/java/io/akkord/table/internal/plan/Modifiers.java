package io.akkord.table.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.akkord.table.internal.plan.exchange.Aggregations;
import io.akkord.table.internal.plan.exchange.Fragment;
import io.akkord.table.internal.plan.exchange.SortKey;
import io.akkord.table.internal.plan.exchange.Sorts;
import io.akkord.table.internal.plan.exchange.Stages;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import io.akkord.table.internal.plan.syntax.NotDistributable;
import io.akkord.table.internal.plan.syntax.Scope;
import io.akkord.table.internal.plan.syntax.Trees;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The end of one SELECT: its columns, DISTINCT, ORDER BY and LIMIT. */
final class Modifiers {
    private final Scope scope;
    private final Stages stages;
    private final JsonNode distinct;
    private final JsonNode orders;
    private final JsonNode limit;

    Modifiers(JsonNode modifiers, Scope scope, Stages stages) {
        Deque<JsonNode> left = new ArrayDeque<>(Trees.elements(modifiers).toList());
        this.scope = scope;
        this.stages = stages;
        this.distinct = take(left, "DISTINCT_MODIFIER");
        this.orders = take(left, "ORDER_MODIFIER").path("orders");
        this.limit = take(left, "LIMIT_MODIFIER");
        NotDistributable.when(!left.isEmpty(), "an unknown clause");
    }

    private static JsonNode take(Deque<JsonNode> modifiers, String type) {
        return !modifiers.isEmpty() && Trees.type(modifiers.element()).equals(type)
                ? modifiers.remove()
                : MissingNode.getInstance();
    }

    /** Whether the order of the rows that it is given can be seen in the result. */
    boolean readOrder(boolean needsOrder) {
        return distinct.isObject() || (orders.isEmpty() && (needsOrder || limit.isObject()));
    }

    /** How many rows it needs, if it takes nothing but the first ones. */
    Optional<Long> firstRows() {
        return distinct.isObject()
                        || !orders.isEmpty()
                        || !limit.path("limit_type").asText().equals("ROW_COUNT")
                ? Optional.empty()
                : Trees.number(limit.path("limit")).flatMap(count -> offset().map(offset -> offset + count));
    }

    private Optional<Long> offset() {
        return limit.hasNonNull("offset") ? Trees.number(limit.get("offset")) : Optional.of(0L);
    }

    Fragment apply(Fragment input, List<Expression> columns, boolean needsOrder) {
        List<Expression> on = scope.expressions(distinct.path("distinct_on_targets"));
        List<Expression> by = Trees.elements(orders)
                .map(order -> scope.expression(order.path("expression")))
                .toList();
        Stream<Expression> hidden =
                Stream.concat(on.stream(), by.stream()).distinct().filter(each -> !columns.contains(each));
        List<Expression> all = Stream.concat(columns.stream(), hidden).toList();
        Fragment projected = stages.fields().project(input, all);
        Function<Expression, Field> field = expression -> projected.fields().get(all.indexOf(expression));

        List<SortKey> order = IntStream.range(0, by.size())
                .mapToObj(i -> sortKey(orders.get(i), field.apply(by.get(i))))
                .toList();
        Fragment rows = projected;
        if (distinct.isObject()) {
            rows = new Aggregations(stages)
                    .distinctOn(
                            rows,
                            Expression.of((on.isEmpty() ? columns : on)
                                    .stream().map(field).toList()),
                            order);
        }
        if (limit.isObject()) {
            rows = limit(rows, order);
        } else if (needsOrder && !order.isEmpty()) {
            rows = new Sorts(stages).sort(rows, order);
        }
        return rows.keep(projected.fields().subList(0, columns.size()));
    }

    private static SortKey sortKey(JsonNode order, Field field) {
        NotDistributable.when(Trees.is(order.path("expression"), "CONSTANT"), "an order by the number of a column");
        return sortKey(order, Expression.of(field));
    }

    static SortKey sortKey(JsonNode order, Expression value) {
        return new SortKey(
                value,
                Trees.type(order).equals("DESCENDING"),
                order.path("null_order").asText().endsWith("FIRST"));
    }

    private Fragment limit(Fragment input, List<SortKey> order) {
        boolean inPercent = !limit.path("limit_type").asText().equals("ROW_COUNT");
        Optional<Long> count = Trees.number(limit.path("limit"));
        Optional<Long> offset = offset();
        return count.isPresent() && offset.isPresent() && !inPercent
                ? new Sorts(stages).top(input, order, count.get(), offset.get())
                : new Sorts(stages).choose(input, order, clause("limit") + (inPercent ? "% " : " ") + clause("offset"));
    }

    private String clause(String word) {
        return limit.hasNonNull(word)
                ? word + " (" + scope.expression(limit.get(word)).sql() + ")"
                : "";
    }
}
