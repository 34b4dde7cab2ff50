package io.akkord.table.internal.operand;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.akkord.table.internal.plan.syntax.Dialect;
import io.akkord.table.internal.plan.syntax.Trees;
import io.akkord.table.internal.value.Parameter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Reads and builds the expressions of a query.
 *
 * @param parameters by the names of their variables
 */
public record Syntax(Dialect dialect, Map<String, Parameter> parameters) {

    /** Returns the expression of a template, in which the columns {@code a}, {@code b} and so on stand for the operands. */
    public JsonNode build(String template, JsonNode... operands) {
        return substitute(dialect.parse("SELECT " + template).at("/select_list/0"), List.of(operands));
    }

    private static JsonNode substitute(JsonNode tree, List<JsonNode> operands) {
        return Trees.is(tree, "COLUMN_REF")
                ? operands.get(columnName(tree).charAt(0) - 'a')
                : Trees.mapChildren(tree, child -> substitute(child, operands));
    }

    Optional<Parameter> parameter(JsonNode tree) {
        return Trees.function(tree).equals("getvariable")
                ? Trees.arguments(tree).stream()
                        .findFirst()
                        .flatMap(Trees::constant)
                        .map(parameters::get)
                : Optional.empty();
    }

    /** Returns the name of a column without its table, or an empty text for any other node. */
    static String columnName(JsonNode tree) {
        JsonNode names = tree.path("column_names");
        return Trees.is(tree, "COLUMN_REF") ? names.path(names.size() - 1).asText() : "";
    }

    /**
     * Replaces the outermost nodes for which the rule returns another node, and keeps the names of the query's columns.
     *
     * @param rule returns its argument for a node that it does not know, and rewrites the children of any other itself
     */
    JsonNode rewrite(JsonNode tree, UnaryOperator<JsonNode> rule) {
        return rewrite(tree, _ -> false, rule);
    }

    /** The same, except within the nodes that are spared. */
    public JsonNode rewrite(JsonNode tree, Predicate<JsonNode> isSpared, UnaryOperator<JsonNode> rule) {
        if (isSpared.test(tree)) {
            return tree;
        }
        JsonNode replaced = tree.has("class") ? rule.apply(tree) : tree;
        if (!replaced.equals(tree)) {
            ObjectNode named = Trees.withoutAlias(replaced);
            return tree.has("alias") ? named.set("alias", tree.get("alias")) : named;
        }
        JsonNode copy = Trees.mapChildren(tree, child -> rewrite(child, isSpared, rule));
        for (int i = 0; i < tree.path("select_list").size(); i++) {
            JsonNode before = tree.path("select_list").get(i);
            ObjectNode after = (ObjectNode) copy.path("select_list").get(i);
            boolean hasStar = Trees.contains(before, node -> Trees.is(node, "STAR"));
            if (before.path("alias").asText().isEmpty() && !hasStar && !after.equals(before)) {
                after.put("alias", dialect.print(List.of(before)));
            }
        }
        return copy;
    }
}
