package io.akkord.table.internal.plan.syntax;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * Finds collations. Neither stored rows nor hashes respect one, so a collation may be spread only within a condition, whose result
 * cannot carry it further.
 */
public final class Collations {
    private Collations() {}

    public static boolean occurIn(JsonNode tree) {
        return Trees.contains(tree, Collations::isCollation);
    }

    /** Whether a tree has a collation outside of conditions. */
    public static boolean escape(JsonNode tree) {
        if (isCollation(tree)) {
            return true;
        }
        if (!isComparison(tree)) {
            JsonNode filter = tree.path("where_clause");
            for (JsonNode child : tree) {
                if (!child.equals(filter) && escape(child)) {
                    return true;
                }
            }
        }
        return false;
    }

    static boolean isComparison(JsonNode node) {
        return Trees.type(node).startsWith("COMPARE_");
    }

    static boolean isCollation(JsonNode node) {
        return node.has("collation") && !node.path("collation").asText().equals("C");
    }
}
