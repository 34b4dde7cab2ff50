package io.akkord.table.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.table.internal.plan.exchange.Aggregate;
import io.akkord.table.internal.plan.exchange.Aggregations;
import io.akkord.table.internal.plan.exchange.Fields;
import io.akkord.table.internal.plan.exchange.Fragment;
import io.akkord.table.internal.plan.exchange.Grouping;
import io.akkord.table.internal.plan.exchange.Ordered;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import io.akkord.table.internal.plan.syntax.NotDistributable;
import io.akkord.table.internal.plan.syntax.Scope;
import io.akkord.table.internal.plan.syntax.Trees;
import io.akkord.table.internal.rewrite.Sample;
import io.akkord.table.internal.rewrite.WindowCall;
import io.akkord.table.internal.rewrite.Windows;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Goes through the clauses of one SELECT, in the order in which SQL means them. */
final class SelectWalk {
    private final QueryWalk query;
    private final JsonNode select;
    private final Scope scope;
    private final Fields fields;
    private final Aggregations aggregations;

    /** The clauses that come after the grouping. */
    private final List<JsonNode> upper;

    SelectWalk(QueryWalk query, JsonNode select) {
        this.query = query;
        this.select = select;
        this.scope = new Scope(query.dialect());
        this.fields = query.stages().fields();
        this.aggregations = new Aggregations(query.stages());
        this.upper = OrderUse.clausesAfterGrouping(select);
    }

    /** @param limits for some columns, by their places, the greatest value that the reader keeps */
    Ordered walk(boolean needsOrder, Map<Integer, Long> limits) {
        OrderUse use = query.orderUse();
        Set<JsonNode> calls = use.aggregates(select);
        Set<JsonNode> windows = Trees.find(upper, node -> Trees.is(node, "WINDOW"));
        Modifiers modifiers = new Modifiers(select, scope, query.stages(), use.isTotal());
        boolean groups = !calls.isEmpty() || !select.path("group_sets").isEmpty();
        Set<JsonNode> needed = Trees.columns(upper);
        needed.addAll(Trees.columns(List.of(select.path("where_clause"), select.path("group_expressions"))));
        Ordered rows = filter(
                sample(new FromWalk(query, scope).from(select, needed, use.ofInput(select, needsOrder))),
                "where_clause");
        query.scans()
                .behind(select.path("from_table"))
                .filter(_ -> !select.hasNonNull("sample"))
                .ifPresent(scan -> pushDown(
                        scan, groups || !windows.isEmpty() || !drawsIn(upper).isEmpty(), modifiers));
        Ordered grouped = filter(groups ? group(drawn(rows, calls), calls, needsOrder) : rows, "having");
        return modifiers.apply(
                filter(windows(drawn(grouped, upper), windows, limits, needsOrder), "qualify"),
                scope.expressions(select.path("select_list")),
                needsOrder);
    }

    /** The calls of {@code random()} that have no field yet. */
    private Set<JsonNode> drawsIn(Iterable<JsonNode> trees) {
        return Trees.find(
                trees, node -> Draws.isDraw(node) && scope.lookUp(node).isEmpty());
    }

    private Ordered drawn(Ordered input, Iterable<JsonNode> trees) {
        Set<JsonNode> draws = drawsIn(trees);
        if (draws.isEmpty()) {
            return input;
        }
        Field number = fields.fresh("number");
        Ordered counted = input.counted(query.stages(), number);
        Map<Field, Expression> values = new LinkedHashMap<>();
        for (JsonNode draw : draws) {
            Field value = fields.fresh("random");
            values.put(value, query.draws().value(draw, number));
            scope.define(draw, value);
        }
        return counted.after(counted.rows().keep(input.rows().fields()).extend(values));
    }

    private void pushDown(Scans.Use use, boolean combinesRows, Modifiers modifiers) {
        use.where(select.path("where_clause"), query.dialect(), scope);
        if (combinesRows
                || Trees.contains(select.path("where_clause"), Draws::isDraw)
                || select.hasNonNull("having")
                || select.hasNonNull("qualify")) {
            return;
        }
        if (!Trees.find(upper, node -> Trees.function(node).equals("unnest")).isEmpty()) {
            use.mayDropRows();
        }
        modifiers.firstRows().ifPresent(use::limit);
        if (select.path("modifiers").isEmpty()) {
            query.scans().passesOn(select, use);
        }
    }

    private Ordered filter(Ordered input, String clause) {
        JsonNode condition = select.path(clause);
        if (drawsIn(List.of(condition)).isEmpty()) {
            return where(input, condition);
        }
        // The other terms come first, because a source may leave out some of the rows that fail them.
        Ordered rows = input;
        for (JsonNode term : Trees.conjuncts(condition).stream()
                .sorted(Comparator.comparing(each -> Trees.contains(each, Draws::isDraw)))
                .toList()) {
            rows = where(drawn(rows, List.of(term)), term);
        }
        return rows;
    }

    private Ordered where(Ordered input, JsonNode condition) {
        return condition.isObject()
                ? input.after(skipFiles(input.rows(), condition)
                        .where(scope.condition(condition), Selectivity.of(condition, scope)))
                : input;
    }

    private Fragment skipFiles(Fragment input, JsonNode condition) {
        List<Field> known = input.pathFields();
        return known.isEmpty()
                ? input
                : input.skippingFiles(Trees.conjuncts(condition).stream()
                        .map(scope::condition)
                        .filter(term -> !term.isVolatile() && known.containsAll(term.fields()))
                        .toList());
    }

    private Ordered sample(Ordered input) {
        JsonNode sample = select.path("sample");
        if (!sample.isObject()) {
            return input;
        }
        return new Sample(
                        sample.path("method").asText(),
                        sample.at("/sample_size/value").asText(),
                        sample.path("is_percentage").asBoolean(),
                        sample.path("seed").asLong())
                .of(input, query.stages());
    }

    private Ordered group(Ordered input, Set<JsonNode> calls, boolean needsOrder) {
        List<Field> keys = scope.expressions(select.path("group_expressions")).stream()
                .map(key -> key.asField().orElseThrow(() -> new NotDistributable("groups by " + key.sql())))
                .toList();
        List<List<Field>> sets = Trees.elements(select.path("group_sets"))
                .map(set -> Trees.elements(set)
                        .map(place -> keys.get(place.asInt()))
                        .toList())
                .toList();
        Fragment groups = aggregations.aggregate(
                (OrderUse.choosesByOrder(calls) ? input.arranged(query.stages()) : input).rows(),
                sets.isEmpty() ? Grouping.by(keys) : new Grouping(keys, sets),
                calls.stream().map(this::aggregate).toList());
        Ordered result = Ordered.of(groups, false, input.source());
        return query.orderUse().isTotal() && query.orderUse().ofGroups(select, needsOrder)
                ? result.identifiedBy(keys)
                : result;
    }

    private Aggregate aggregate(JsonNode call) {
        NotDistributable.when(call.path("export_state").asBoolean(), "the state of an aggregate");
        String function = Trees.function(call);
        Aggregate aggregate = new Aggregate(
                function,
                scope.expressions(Trees.arguments(call)),
                scope.condition(call.path("filter")),
                call.path("distinct").asBoolean(),
                !call.at("/order_bys/orders").isEmpty(),
                scope.expression(call),
                fields.fresh(function));
        scope.define(call, aggregate.result());
        return aggregate;
    }

    private Ordered windows(Ordered input, Set<JsonNode> windows, Map<Integer, Long> limits, boolean needsOrder) {
        if (windows.isEmpty()) {
            return input;
        }
        boolean isSeen = Modifiers.readOrder(select, needsOrder);
        Ordered rows;
        if (windows.stream().allMatch(window -> WindowOrder.isByPosition(window, scope))) {
            rows = input.unordered();
        } else if (windows.stream().allMatch(WindowOrder::keepsPlaces)) {
            rows = input.arranged(query.stages());
        } else if (isSeen) {
            rows = input.pinned(query.stages());
        } else if (WindowOrder.tieOnlyEqualRows(windows, input.rows().fields(), scope)) {
            rows = input.unordered();
        } else if (input.tiesAsStored() && limits.isEmpty() && WindowOrder.needOneExchange(windows)) {
            // The exchange keeps the order within each group, so the numbers need not travel.
            List<Expression> keys = scope.expressions(windows.iterator().next().path("partitions"));
            rows = input.after(query.stages().colocate(input.withKeys(), keys)).pinned(query.stages());
        } else {
            rows = input.pinned(query.stages());
        }
        List<WindowCall> calls = new ArrayList<>();
        for (JsonNode window : windows) {
            Field result = fields.fresh(window.path("function_name").asText());
            calls.add(WindowSyntax.call(WindowOrder.breakingTies(window, rows.sortKeys(), scope), scope, result));
            scope.define(window, result);
        }
        Map<Field, Long> limited = new HashMap<>();
        if (select.path("modifiers").isEmpty()) {
            limits.forEach(
                    (column, limit) -> scope.lookUp(select.path("select_list").path(column))
                            .ifPresent(field -> limited.put(field, limit)));
        }
        Ordered result = rows.after(new Windows(query.stages()).extend(rows.rows(), calls, limited));
        return rows.isSorted() && Windows.leaveRangesOf(rows.sortKeys(), calls) ? result.inRanges() : result;
    }
}
