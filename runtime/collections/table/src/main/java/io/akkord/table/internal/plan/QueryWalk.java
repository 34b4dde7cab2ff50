package io.akkord.table.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.table.internal.plan.exchange.Fragment;
import io.akkord.table.internal.plan.exchange.SetOperations;
import io.akkord.table.internal.plan.exchange.Stages;
import io.akkord.table.internal.plan.exchange.StoredTable;
import io.akkord.table.internal.plan.syntax.Dialect;
import io.akkord.table.internal.plan.syntax.NotDistributable;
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
        Map<String, CommonTable> commonTables) {
    /** An entry of a WITH clause that has been planned. */
    record CommonTable(StoredTable rows, List<String> columns) {}

    /**
     * The fragment whose fields are the columns of a query.
     *
     * @param needsOrder false if its rows will be sorted anew, or only counted
     */
    Fragment walk(JsonNode query, boolean needsOrder) {
        return walk(query, needsOrder, Map.of());
    }

    /** @param limits for some columns, by their places, the greatest value that the reader keeps */
    Fragment walk(JsonNode query, boolean needsOrder, Map<Integer, Long> limits) {
        return fallbacks.plan(this, query, () -> spread(query, needsOrder, limits));
    }

    /** Returns the rows that a node stands for, if it is a table of the query or an entry of WITH that has been planned. */
    Optional<StoredTable> storedTable(JsonNode node) {
        return Trees.type(node).equals("TABLE_FUNCTION")
                ? standIns.find(node.path("function"))
                : commonTable(node).map(CommonTable::rows);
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

    private Fragment spread(JsonNode query, boolean needsOrder, Map<Integer, Long> limits) {
        QueryWalk inside = this;
        for (JsonNode entry : query.at("/cte_map/map")) {
            inside = inside.withCommonTable(entry.path("key").asText(), entry.path("value"));
        }
        return switch (Trees.type(query)) {
            case "SELECT_NODE" -> new SelectWalk(inside, query).walk(needsOrder, limits);
            case "SET_OPERATION_NODE" -> inside.setOperation(query);
            default -> throw new NotDistributable(Trees.type(query));
        };
    }

    /** The engine has left only those that should be computed once. */
    private QueryWalk withCommonTable(String name, JsonNode entry) {
        Map<String, CommonTable> more = new HashMap<>(commonTables);
        more.put(
                name,
                new CommonTable(stages.store(walk(entry.path("query_node"), true)), texts(entry.path("aliases"))));
        return new QueryWalk(dialect, stages, standIns, scans, fallbacks, more);
    }

    private Fragment setOperation(JsonNode query) {
        NotDistributable.when(!query.path("modifiers").isEmpty(), "a set operation with clauses of its own");
        SetOperations operations = new SetOperations(stages);
        if (isUnionAll(query)) {
            return operations.unionAll(
                    sidesOfUnion(query).map(side -> walk(side, true)).toList());
        }
        return operations.compare(
                Trees.elements(query.path("children"))
                        .map(side -> walk(side, false))
                        .toList(),
                operator(query));
    }

    private static Stream<JsonNode> sidesOfUnion(JsonNode union) {
        return Trees.elements(union.path("children"))
                .flatMap(side -> isUnionAll(side)
                                && side.path("modifiers").isEmpty()
                                && side.at("/cte_map/map").isEmpty()
                        ? sidesOfUnion(side)
                        : Stream.of(side));
    }

    private static boolean isUnionAll(JsonNode query) {
        return operator(query).equals("UNION ALL");
    }

    private static String operator(JsonNode query) {
        return query.path("setop_type").asText() + (query.path("setop_all").asBoolean() ? " ALL" : "");
    }
}
