package io.akkord.execution.value.library;

import io.akkord.execution.value.type.Unencodable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Stores the trees of Jackson 3 as maps, lists and scalars. Unlike JSON text, these keep the class of each number. */
final class JsonTrees {

    private static final String NODE = "tools.jackson.databind.JsonNode";
    private static final String NODES = "tools.jackson.databind.node.";
    private static final int MAX_DEPTH = 500;

    /** The class of node for each class of scalar. */
    private static final Map<String, String> SCALARS = Map.of(
            "String", "StringNode",
            "Boolean", "BooleanNode",
            "Short", "ShortNode",
            "Integer", "IntNode",
            "Long", "LongNode",
            "Float", "FloatNode",
            "Double", "DoubleNode",
            "BigInteger", "BigIntegerNode",
            "BigDecimal", "DecimalNode",
            "byte[]", "BinaryNode");

    static final LibraryForm FORM =
            new LibraryForm(NODE, NODE.replace(".", "\\."), (calls, node) -> store(calls, node, 0), JsonTrees::restore);

    private JsonTrees() {}

    private static @Nullable Object store(Calls calls, Object node, int depth) {
        if (depth > MAX_DEPTH) {
            throw new Unencodable("a JSON tree is nested more than " + MAX_DEPTH
                    + " deep, or contains itself; pass a flatter tree, or its text");
        }
        String kind = node.getClass().getName().replace(NODES, "");
        return switch (kind) {
            case "ObjectNode" -> properties(calls, node, depth + 1);
            case "ArrayNode" -> elements(calls, node, depth + 1);
            case "NullNode" -> null;
            case "MissingNode" -> Optional.empty();
            case "StringNode" -> calls.on(node, NODE, "stringValue");
            case "BooleanNode" -> calls.on(node, NODE, "booleanValue");
            case "BinaryNode" -> calls.on(node, NODE, "binaryValue");
            default -> {
                if (!SCALARS.containsValue(kind)) {
                    throw new Unencodable(node.getClass().getName()
                            + " cannot be encoded, because it is not plain JSON; convert it with valueToTree");
                }
                yield calls.on(node, NODE, "numberValue");
            }
        };
    }

    private static Object properties(Calls calls, Object node, int depth) {
        Map<Object, @Nullable Object> properties = new LinkedHashMap<>();
        for (Object each : (Iterable<?>) calls.on(node, NODE, "properties")) {
            Map.Entry<?, ?> property = (Map.Entry<?, ?>) each;
            properties.put(property.getKey(), store(calls, property.getValue(), depth));
        }
        return properties;
    }

    private static Object elements(Calls calls, Object node, int depth) {
        List<@Nullable Object> elements = new ArrayList<>();
        ((Iterable<?>) node).forEach(element -> elements.add(store(calls, element, depth)));
        return elements;
    }

    private static Object restore(Calls calls, @Nullable Object stored) {
        if (stored == null || stored instanceof Optional<?>) {
            return calls.of(NODES + (stored == null ? "NullNode" : "MissingNode"), "getInstance");
        }
        if (stored instanceof Map<?, ?> properties) {
            Object node = container(calls, "ObjectNode");
            properties.forEach(
                    (name, value) -> calls.on(node, NODES + "ObjectNode", "set", name, restore(calls, value)));
            return node;
        }
        if (stored instanceof List<?> elements) {
            Object node = container(calls, "ArrayNode");
            elements.forEach(element -> calls.on(node, NODES + "ArrayNode", "add", restore(calls, element)));
            return node;
        }
        return calls.of(NODES + SCALARS.get(stored.getClass().getSimpleName()), "valueOf", stored);
    }

    private static Object container(Calls calls, String kind) {
        return calls.create(NODES + kind, calls.constant(NODES + "JsonNodeFactory", "instance"));
    }
}
