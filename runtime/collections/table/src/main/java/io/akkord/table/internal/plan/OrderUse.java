package io.akkord.table.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.table.internal.plan.exchange.Aggregate;
import io.akkord.table.internal.plan.syntax.Dialect;
import io.akkord.table.internal.plan.syntax.Trees;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells from the engine's plan whether the order of a node's input can be seen in the result, given whether that of the
 * node can.
 *
 * @param isTotal whether joins, groupings and set operations give their rows an order too
 */
record OrderUse(Dialect dialect, boolean isTotal) {
    private static final Set<String> FILTERING_JOINS = Set.of("SEMI", "ANTI", "MARK", "SINGLE");

    /** The engine's name for the rows to which it joins a correlated subquery. */
    private static final String CORRELATED = "__duckdb_delim";

    static List<JsonNode> clausesAfterGrouping(JsonNode select) {
        return Stream.of("having", "qualify", "select_list", "modifiers")
                .map(select::path)
                .toList();
    }

    /** A random value belongs to a row's number, so every row needs one. */
    OrderUse within(JsonNode select) {
        return isTotal || !(draws(select) || select.hasNonNull("sample")) ? this : new OrderUse(dialect, true);
    }

    private static boolean draws(JsonNode select) {
        return Stream.concat(clausesAfterGrouping(select).stream(), Stream.of(select.path("where_clause")))
                .anyMatch(clause -> Trees.contains(clause, Draws::isDraw));
    }

    /** For the rows that FROM gives. */
    boolean ofInput(JsonNode select, boolean isSeen) {
        Set<JsonNode> calls = aggregates(select);
        if (select.hasNonNull("sample") || draws(select)) {
            return true;
        }
        boolean groups = !calls.isEmpty() || !select.path("group_sets").isEmpty();
        return groups ? choosesByOrder(calls) : ofGroups(select, isSeen);
    }

    /** For the rows that remain after the grouping, if there is one. */
    boolean ofGroups(JsonNode select, boolean isSeen) {
        return draws(select)
                || Modifiers.readOrder(select, isSeen)
                || Trees.find(clausesAfterGrouping(select), node -> Trees.is(node, "WINDOW")).stream()
                        .anyMatch(WindowOrder::isPositional);
    }

    Set<JsonNode> aggregates(JsonNode select) {
        return Trees.find(clausesAfterGrouping(select), dialect::isAggregate);
    }

    static boolean choosesByOrder(Set<JsonNode> calls) {
        return calls.stream()
                .anyMatch(call -> Aggregate.choosesByOrder(Trees.function(call))
                        && call.at("/order_bys/orders").isEmpty());
    }

    /** @param side "left" or "right" */
    boolean ofSide(JsonNode join, String side, boolean isSeen) {
        if (join.path("ref_type").asText().equals("POSITIONAL")) {
            return true;
        }
        if (!isSeen || onlyExtends(join, side.equals("left") ? "right" : "left")) {
            return false;
        }
        return isTotal
                || onlyExtends(join, side)
                || Trees.contains(join.path(side), node -> Trees.type(node).equals("ORDER_MODIFIER"));
    }

    /** Whether a join does no more to one side than a filter or a computed column does. */
    boolean onlyExtends(JsonNode join, String side) {
        String type = join.path("join_type").asText();
        boolean isLeft = side.equals("left");
        if (FILTERING_JOINS.contains(type)) {
            return isLeft;
        }
        return (isLeft
                        && type.equals("LEFT")
                        && join.at("/left/table_name").asText().startsWith(CORRELATED))
                || ((type.equals("INNER") || type.equalsIgnoreCase(side))
                        && isOneRow(join.path(isLeft ? "right" : "left")));
    }

    private boolean isOneRow(JsonNode table) {
        JsonNode select = table.at("/subquery/node");
        return switch (Trees.type(table)) {
            case "EMPTY" -> true;
            case "JOIN" ->
                table.path("join_type").asText().equals("INNER")
                        && isOneRow(table.path("left"))
                        && isOneRow(table.path("right"));
            case "SUBQUERY" ->
                select.path("group_expressions").isEmpty()
                        && select.path("group_sets").size() <= 1
                        && !unnests(select)
                        && (!aggregates(select).isEmpty() || isOneRow(select.path("from_table")));
            default -> false;
        };
    }

    static boolean unnests(JsonNode select) {
        return Trees.contains(
                select.path("select_list"), node -> Trees.function(node).equals("unnest"));
    }

    /** Whether the engine alone would lose the order of the rows, or their random values, at a node. */
    static boolean needsPlanner(JsonNode node) {
        return Trees.is(node, "WINDOW") || Draws.needsNumbers(node);
    }

    /** For an entry of WITH, wherever a query or a table reads it. */
    boolean ofCommonTable(String name, JsonNode node, boolean isSeen) {
        boolean isSeenByEntry = Trees.elements(node.at("/cte_map/map"))
                .filter(entry -> Trees.contains(entry, table -> isTable(table, name)))
                .anyMatch(entry -> ofCommonTable(
                        name,
                        entry.at("/value/query_node"),
                        ofCommonTable(entry.path("key").asText(), node, isSeen)));
        return isSeenByEntry
                || switch (Trees.type(node)) {
                    case "SELECT_NODE" -> ofCommonTable(name, node.path("from_table"), ofInput(node, isSeen));
                    case "SET_OPERATION_NODE" ->
                        Trees.elements(node.path("children"))
                                .anyMatch(side -> ofCommonTable(
                                        name, side, Modifiers.readOrder(node, isSeen) && QueryWalk.isUnionAll(node)));
                    case "JOIN" ->
                        Stream.of("left", "right")
                                .anyMatch(side -> ofCommonTable(name, node.path(side), ofSide(node, side, isSeen)));
                    case "SUBQUERY" -> ofCommonTable(name, node.at("/subquery/node"), isSeen);
                    case "BASE_TABLE" -> isSeen && isTable(node, name);
                    default -> Trees.contains(node, table -> isTable(table, name));
                };
    }

    private static boolean isTable(JsonNode node, String name) {
        return node.path("table_name").asText().equals(name);
    }
}
