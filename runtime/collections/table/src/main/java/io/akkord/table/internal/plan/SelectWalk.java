package io.akkord.table.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.table.internal.plan.exchange.Aggregate;
import io.akkord.table.internal.plan.exchange.Aggregations;
import io.akkord.table.internal.plan.exchange.Fields;
import io.akkord.table.internal.plan.exchange.Fragment;
import io.akkord.table.internal.plan.exchange.Grouping;
import io.akkord.table.internal.plan.syntax.Field;
import io.akkord.table.internal.plan.syntax.NotDistributable;
import io.akkord.table.internal.plan.syntax.Scope;
import io.akkord.table.internal.plan.syntax.Trees;
import io.akkord.table.internal.rewrite.Sample;
import io.akkord.table.internal.rewrite.WindowCall;
import io.akkord.table.internal.rewrite.Windows;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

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
        this.upper = Stream.of("having", "qualify", "select_list", "modifiers")
                .map(select::path)
                .toList();
    }

    /** @param limits for some columns, by their places, the greatest value that the reader keeps */
    Fragment walk(boolean needsOrder, Map<Integer, Long> limits) {
        Set<JsonNode> calls = Trees.find(upper, query.dialect()::isAggregate);
        Set<JsonNode> windows = Trees.find(upper, node -> Trees.is(node, "WINDOW"));
        Modifiers modifiers = new Modifiers(select.path("modifiers"), scope, query.stages());
        boolean groups = !calls.isEmpty() || !select.path("group_sets").isEmpty();
        boolean readsOrder = !windows.isEmpty()
                || select.hasNonNull("sample")
                || (groups
                        ? !calls.stream().allMatch(call -> Trees.function(call).equals("count_star"))
                        : modifiers.readOrder(needsOrder));
        Set<JsonNode> needed = Trees.columns(upper);
        needed.addAll(Trees.columns(List.of(select.path("where_clause"), select.path("group_expressions"))));

        Fragment rows = filter(sample(new FromWalk(query, scope).from(select, needed, readsOrder)), "where_clause");
        query.scans()
                .behind(select.path("from_table"))
                .filter(use -> !select.hasNonNull("sample"))
                .ifPresent(use -> pushDown(use, groups || !windows.isEmpty(), modifiers));
        Fragment grouped = filter(groups ? group(rows, calls) : rows, "having");
        return modifiers.apply(
                filter(windows(grouped, windows, limits), "qualify"),
                scope.expressions(select.path("select_list")),
                needsOrder);
    }

    private void pushDown(Scans.Use use, boolean combinesRows, Modifiers modifiers) {
        use.where(select.path("where_clause"), query.dialect(), scope);
        if (combinesRows || select.hasNonNull("having") || select.hasNonNull("qualify")) {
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

    private Fragment filter(Fragment input, String clause) {
        JsonNode condition = select.path(clause);
        return condition.isObject()
                ? skipFiles(input, condition).where(scope.condition(condition), Selectivity.of(condition, scope))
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

    private Fragment sample(Fragment input) {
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

    private Fragment group(Fragment input, Set<JsonNode> calls) {
        List<Field> keys = scope.expressions(select.path("group_expressions")).stream()
                .map(key -> key.asField().orElseThrow(() -> new NotDistributable("groups by " + key.sql())))
                .toList();
        List<List<Field>> sets = Trees.elements(select.path("group_sets"))
                .map(set -> Trees.elements(set)
                        .map(place -> keys.get(place.asInt()))
                        .toList())
                .toList();
        return aggregations.aggregate(
                input,
                sets.isEmpty() ? Grouping.by(keys) : new Grouping(keys, sets),
                calls.stream().map(this::aggregate).toList());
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

    private Fragment windows(Fragment input, Set<JsonNode> windows, Map<Integer, Long> limits) {
        List<WindowCall> calls = new ArrayList<>();
        for (JsonNode window : windows) {
            Field result = fields.fresh(window.path("function_name").asText());
            calls.add(WindowSyntax.call(window, scope, result));
            scope.define(window, result);
        }
        Map<Field, Long> limited = new HashMap<>();
        if (select.path("modifiers").isEmpty()) {
            limits.forEach(
                    (column, limit) -> scope.lookUp(select.path("select_list").path(column))
                            .ifPresent(field -> limited.put(field, limit)));
        }
        return new Windows(query.stages()).extend(input, calls, limited);
    }
}
