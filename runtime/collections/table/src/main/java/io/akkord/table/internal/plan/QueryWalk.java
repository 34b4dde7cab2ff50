package io.akkord.table.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.table.internal.plan.exchange.Fragment;
import io.akkord.table.internal.plan.exchange.Ordered;
import io.akkord.table.internal.plan.exchange.SetOperations;
import io.akkord.table.internal.plan.exchange.Stages;
import io.akkord.table.internal.plan.exchange.StoredTable;
import io.akkord.table.internal.plan.syntax.Dialect;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.NotDistributable;
import io.akkord.table.internal.plan.syntax.Scope;
import io.akkord.table.internal.plan.syntax.Trees;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Goes through the engine's plan, which is written as a query, from its tables up. What it does not know is left to {@link Fallbacks}. */
record QueryWalk(
        Dialect dialect,
        Stages stages,
        StandIns standIns,
        Scans scans,
        Fallbacks fallbacks,
        Draws draws,
        OrderUse orderUse,
        Map<String, CommonTable> commonTables) {
    /** An entry of a WITH clause that has been planned. */
    record CommonTable(StoredTable rows, List<String> columns, boolean isInOrder, int source) {}

    /** The fragment whose fields are the columns of a query, with the rows in their order. */
    Fragment inOrder(JsonNode query) {
        return walk(query, true).arranged(stages).rows();
    }

    /** @param needsOrder false if the order of the rows cannot be seen */
    private Ordered walk(JsonNode query, boolean needsOrder) {
        return walk(query, needsOrder, Map.of());
    }

    /** @param limits for some columns, by their places, the greatest value that the reader keeps */
    Ordered walk(JsonNode query, boolean needsOrder, Map<Integer, Long> limits) {
        return fallbacks.plan(this, query, () -> spread(query, needsOrder, limits));
    }

    /** Returns the rows that a node stands for, if it is a table of the query or an entry of WITH that has been planned. */
    Optional<StoredTable> storedTable(JsonNode node) {
        return Trees.type(node).equals("TABLE_FUNCTION")
                ? standIns.find(node.path("function"))
                : commonTable(node).map(CommonTable::rows);
    }

    /** Returns the rows of a {@link #storedTable} with their order. */
    Ordered scanned(JsonNode node, Fragment rows, boolean needsOrder) {
        return commonTable(node)
                .map(table -> Ordered.of(rows, needsOrder && table.isInOrder(), table.source()))
                .orElseGet(() -> Ordered.of(rows, needsOrder, standIns.placeOf(node.path("function"))));
    }

    QueryWalk using(OrderUse other) {
        return new QueryWalk(dialect, stages, standIns, scans, fallbacks, draws, other, commonTables);
    }

    private Optional<CommonTable> commonTable(JsonNode node) {
        return Optional.ofNullable(commonTables.get(node.path("table_name").asText()));
    }

    List<String> columnNames(JsonNode table) {
        List<String> own = texts(table.path("column_name_alias"));
        return own.isEmpty() ? commonTable(table).map(CommonTable::columns).orElse(own) : own;
    }

    private static List<String> texts(JsonNode list) {
        return Trees.elements(list).map(JsonNode::asText).toList();
    }

    private Ordered spread(JsonNode query, boolean needsOrder, Map<Integer, Long> limits) {
        QueryWalk inside = this;
        for (JsonNode entry : query.at("/cte_map/map")) {
            inside = inside.withCommonTable(entry, query, needsOrder);
        }
        return switch (Trees.type(query)) {
            case "SELECT_NODE" -> new SelectWalk(inside.using(orderUse.within(query)), query).walk(needsOrder, limits);
            case "SET_OPERATION_NODE" -> inside.setOperation(query, needsOrder);
            default -> throw new NotDistributable(Trees.type(query));
        };
    }

    /** The engine has left only those that should be computed once. */
    private QueryWalk withCommonTable(JsonNode entry, JsonNode query, boolean needsOrder) {
        String name = entry.path("key").asText();
        OrderUse use = Trees.contains(query, Draws::needsNumbers) ? new OrderUse(dialect, true) : orderUse;
        Ordered table = using(use)
                .walk(entry.at("/value/query_node"), use.ofCommonTable(name, query, needsOrder))
                .arranged(stages);
        Map<String, CommonTable> more = new HashMap<>(commonTables);
        more.put(
                name,
                new CommonTable(
                        stages.store(table.rows()),
                        texts(entry.at("/value/aliases")),
                        table.hasOrder(),
                        table.source()));
        return new QueryWalk(dialect, stages, standIns, scans, fallbacks, draws, orderUse, more);
    }

    private Ordered setOperation(JsonNode query, boolean needsOrder) {
        NotDistributable.when(
                Trees.elements(query.path("modifiers"))
                        .anyMatch(clause -> !Trees.type(clause).equals("LIMIT_MODIFIER")),
                "a set operation with clauses of its own");
        Ordered rows = combined(query, Modifiers.readOrder(query, needsOrder));
        return new Modifiers(query, new Scope(dialect), stages, orderUse.isTotal())
                .apply(rows, Expression.of(rows.rows().fields()), needsOrder);
    }

    private Ordered combined(JsonNode query, boolean needsOrder) {
        boolean appends = isUnionAll(query);
        List<Ordered> sides = (appends ? sidesOfUnion(query) : Trees.elements(query.path("children")))
                .map(side -> walk(side, appends && needsOrder).arranged(stages))
                .toList();
        List<Fragment> parts = sides.stream().map(Ordered::rows).toList();
        SetOperations operations = new SetOperations(stages);
        Ordered result = Ordered.of(
                appends ? operations.unionAll(parts) : operations.compare(parts, operator(query)),
                sides.stream().anyMatch(Ordered::hasOrder),
                sides.stream().mapToInt(Ordered::source).min().orElseThrow());
        return !appends && needsOrder && orderUse.isTotal()
                ? result.identifiedBy(result.rows().fields())
                : result;
    }

    private static Stream<JsonNode> sidesOfUnion(JsonNode union) {
        return Trees.elements(union.path("children"))
                .flatMap(side -> isUnionAll(side)
                                && side.path("modifiers").isEmpty()
                                && side.at("/cte_map/map").isEmpty()
                        ? sidesOfUnion(side)
                        : Stream.of(side));
    }

    static boolean isUnionAll(JsonNode query) {
        return operator(query).equals("UNION ALL");
    }

    private static String operator(JsonNode query) {
        return query.path("setop_type").asText() + (query.path("setop_all").asBoolean() ? " ALL" : "");
    }
}
