package io.akkord.table.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.table.plan.exchange.Fragment;
import io.akkord.table.plan.exchange.SetOperations;
import io.akkord.table.plan.exchange.Stages;
import io.akkord.table.plan.exchange.StoredTable;
import io.akkord.table.plan.syntax.Dialect;
import io.akkord.table.plan.syntax.NotDistributable;
import io.akkord.table.plan.syntax.Trees;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Goes through the engine's plan, which is written as a query, from its tables up. What it does not know is {@link NotDistributable}. */
record QueryWalk(
        Dialect dialect, Stages stages, StandIns standIns, Scans scans, Map<String, StoredTable> commonTables) {
    /**
     * The fragment whose fields are the columns of a query.
     *
     * @param needsOrder false if its rows will be sorted anew, or only counted
     */
    Fragment walk(JsonNode query, boolean needsOrder) {
        QueryWalk inside = this;
        for (JsonNode entry : query.at("/cte_map/map")) {
            inside = inside.withCommonTable(entry.path("key").asText(), entry.at("/value/query_node"));
        }
        return switch (Trees.type(query)) {
            case "SELECT_NODE" -> new SelectWalk(inside, query).walk(needsOrder);
            case "SET_OPERATION_NODE" -> inside.setOperation(query);
            case "RECURSIVE_CTE_NODE" -> throw new NotDistributable("a recursion");
            default -> throw new NotDistributable(Trees.type(query));
        };
    }

    /** The engine has left only those that should be computed once. */
    private QueryWalk withCommonTable(String name, JsonNode query) {
        Map<String, StoredTable> more = new HashMap<>(commonTables);
        more.put(name, stages.store(walk(query, true)));
        return new QueryWalk(dialect, stages, standIns, scans, more);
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
