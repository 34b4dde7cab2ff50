package io.akkord.table.internal.plan.syntax;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Looks into syntax trees as {@code json_serialize_sql} gives them. */
public final class Trees {
    private Trees() {}

    /** What a node is, such as {@code JOIN} or {@code COMPARE_EQUAL}. */
    public static String type(JsonNode node) {
        return node.path("type").asText();
    }

    /** Whether an expression is of a class, such as {@code WINDOW}. */
    public static boolean is(JsonNode node, String kind) {
        return node.path("class").asText().equals(kind);
    }

    /** The name of the function that is called without a window; empty for other nodes. */
    public static String function(JsonNode node) {
        return is(node, "FUNCTION") ? node.path("function_name").asText() : "";
    }

    public static List<JsonNode> arguments(JsonNode call) {
        return elements(call.path("arguments"))
                .map(argument -> argument.path("expression"))
                .toList();
    }

    public static Stream<JsonNode> elements(JsonNode list) {
        return StreamSupport.stream(list.spliterator(), false);
    }

    /** The outermost nodes that fit, each once. */
    public static Set<JsonNode> find(Iterable<JsonNode> trees, Predicate<JsonNode> fits) {
        Set<JsonNode> found = new LinkedHashSet<>();
        collect(trees, fits, found);
        return found;
    }

    private static void collect(Iterable<JsonNode> trees, Predicate<JsonNode> fits, Set<JsonNode> found) {
        for (JsonNode node : trees) {
            if (node.isObject() && fits.test(node)) {
                found.add(withoutAlias(node));
            } else {
                collect(node, fits, found);
            }
        }
    }

    /** The columns that trees name, in the form of {@link #column}. */
    public static Set<JsonNode> columns(Iterable<JsonNode> trees) {
        return find(trees, node -> is(node, "COLUMN_REF"));
    }

    /** All that must hold for a condition to hold; nothing if there is none. */
    public static List<JsonNode> conjuncts(JsonNode condition) {
        if (!type(condition).equals("CONJUNCTION_AND")) {
            return condition.isObject() ? List.of(condition) : List.of();
        }
        return elements(condition.path("children"))
                .flatMap(child -> conjuncts(child).stream())
                .toList();
    }

    /** The text of a constant, whatever it is cast to. */
    public static Optional<String> constant(JsonNode node) {
        return is(node, "CAST")
                ? constant(node.path("child"))
                : Optional.ofNullable(node.path("literal").path("text").textValue());
    }

    public static ObjectNode column(String... names) {
        ObjectNode column =
                JsonNodeFactory.instance.objectNode().put("class", "COLUMN_REF").put("type", "COLUMN_REF");
        Stream.of(names).forEach(column.putArray("column_names")::add);
        return column;
    }

    public static ObjectNode withoutAlias(JsonNode node) {
        ObjectNode copy = JsonNodeFactory.instance.objectNode().setAll((ObjectNode) node);
        return copy.without("alias");
    }

    /** Returns the value of a constant that is a whole number and not negative. */
    public static Optional<Long> number(JsonNode expression) {
        return constant(expression).filter(text -> text.matches("\\d{1,18}")).map(Long::valueOf);
    }

    public static boolean contains(JsonNode tree, Predicate<JsonNode> fits) {
        if (tree.isObject() && fits.test(tree)) {
            return true;
        }
        for (JsonNode child : tree) {
            if (contains(child, fits)) {
                return true;
            }
        }
        return false;
    }

    /** Returns a copy of a node with other children. */
    public static JsonNode mapChildren(JsonNode tree, UnaryOperator<JsonNode> change) {
        if (tree.isArray()) {
            ArrayNode copy = JsonNodeFactory.instance.arrayNode();
            tree.forEach(child -> copy.add(change.apply(child)));
            return copy;
        }
        if (tree.isObject()) {
            ObjectNode copy = JsonNodeFactory.instance.objectNode();
            tree.properties().forEach(child -> copy.set(child.getKey(), change.apply(child.getValue())));
            return copy;
        }
        return tree;
    }
}
