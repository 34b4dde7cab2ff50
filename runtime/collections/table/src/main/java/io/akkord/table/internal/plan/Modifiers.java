package io.akkord.table.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.akkord.table.internal.plan.exchange.Aggregations;
import io.akkord.table.internal.plan.exchange.Fragment;
import io.akkord.table.internal.plan.exchange.Ordered;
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
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The end of one SELECT: its columns, DISTINCT, ORDER BY and LIMIT. */
final class Modifiers {
    private final Scope scope;
    private final Stages stages;
    private final JsonNode distinct;
    private final JsonNode orders;
    private final JsonNode limit;
    private final JsonNode select;
    private final boolean isTotal;

    /** @param isTotal see {@link OrderUse} */
    Modifiers(JsonNode select, Scope scope, Stages stages, boolean isTotal) {
        Deque<JsonNode> left = new ArrayDeque<>(clauses(select).toList());
        this.select = select;
        this.isTotal = isTotal;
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

    /** Leaves out a mere OFFSET 0. */
    private static Stream<JsonNode> clauses(JsonNode select) {
        return Trees.elements(select.path("modifiers"))
                .filter(clause -> clause.hasNonNull("limit")
                        || !Trees.number(clause.path("offset")).equals(Optional.of(0L)));
    }

    /** Whether the order of the rows that it is given can be seen in the result. */
    static boolean readOrder(JsonNode select, boolean needsOrder) {
        Set<String> types = clauses(select).map(Trees::type).collect(Collectors.toSet());
        return types.contains("DISTINCT_MODIFIER")
                ? choosesRows(select)
                : needsOrder || types.contains("LIMIT_MODIFIER");
    }

    /** Whether its DISTINCT ON keeps one of several different rows. */
    private static boolean choosesRows(JsonNode select) {
        List<JsonNode> targets = expressions(select.at("/modifiers/0/distinct_on_targets"));
        return !targets.isEmpty() && !targets.containsAll(expressions(select.path("select_list")));
    }

    private static List<JsonNode> expressions(JsonNode list) {
        return Trees.elements(list).<JsonNode>map(Trees::withoutAlias).toList();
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

    Ordered apply(Ordered input, List<Expression> columns, boolean needsOrder) {
        List<Expression> on = scope.expressions(distinct.path("distinct_on_targets"));
        List<Expression> by = Trees.elements(orders)
                .map(order -> scope.expression(order.path("expression")))
                .toList();
        Stream<Expression> hidden = Stream.of(
                        on, by, input.sortKeys().stream().map(SortKey::value).toList())
                .flatMap(List::stream)
                .distinct()
                .filter(each -> !columns.contains(each));
        List<Expression> all = Stream.concat(columns.stream(), hidden).toList();
        Fragment projected = stages.fields().project(input.rows(), all);
        Function<Expression, Field> field = expression -> projected.fields().get(all.indexOf(expression));

        List<SortKey> order = IntStream.range(0, by.size())
                .mapToObj(i -> sortKey(orders.get(i), field.apply(by.get(i))))
                .toList();
        Ordered rows = OrderUse.unnests(select) ? input.after(projected).multiplied() : input.after(projected);
        rows = distinct.isObject()
                ? distinct(
                        rows, (on.isEmpty() ? columns : on).stream().map(field).toList(), order)
                : rows.sortedBy(order);
        if (limit.isObject()) {
            rows = Ordered.of(limit(rows), true, rows.source());
        }
        return (needsOrder ? rows : rows.unordered())
                .after(rows.rows().keep(projected.fields().subList(0, columns.size())));
    }

    private Ordered distinct(Ordered input, List<Field> keys, List<SortKey> order) {
        Ordered rows = (choosesRows(select) ? input : input.unordered())
                .sortedBy(order)
                .pinned(stages);
        Ordered result =
                rows.after(new Aggregations(stages).distinctOn(rows.rows(), Expression.of(keys), rows.sortKeys()));
        return isTotal && !choosesRows(select) ? result.identifiedBy(keys).sortedBy(order) : result;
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

    private Fragment limit(Ordered rows) {
        Sorts sorts = new Sorts(stages, rows.tiesAsStored());
        Fragment input = rows.withKeys();
        List<SortKey> order = rows.sortKeys();
        boolean inPercent = !limit.path("limit_type").asText().equals("ROW_COUNT");
        Optional<Long> count = Trees.number(limit.path("limit"));
        Optional<Long> offset = offset();
        return count.isPresent() && offset.isPresent() && !inPercent
                ? sorts.top(input, order, count.get(), offset.get())
                : sorts.choose(input, order, clause("limit") + (inPercent ? "% " : " ") + clause("offset"));
    }

    private String clause(String word) {
        return limit.hasNonNull(word)
                ? word + " (" + scope.expression(limit.get(word)).sql() + ")"
                : "";
    }
}
