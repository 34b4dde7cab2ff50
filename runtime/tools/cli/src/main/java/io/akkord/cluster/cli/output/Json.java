package io.akkord.cluster.cli.output;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.akkord.api.internal.UnicodeText;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;

/**
 * One JSON object on one line, its fields in the order in which they were put. Names are camelCase; durations carry their
 * unit in the name.
 */
public final class Json {

    private final ObjectNode fields = JsonNodeFactory.instance.objectNode();

    /** Made on first use, which most commands never come to. */
    private static final class Parser {
        static final JsonMapper JSON = new JsonMapper();
    }

    private Json() {}

    /** An empty object. */
    public static Json object() {
        return new Json();
    }

    public Json put(String name, String value) {
        fields.put(name, value);
        return this;
    }

    public Json put(String name, long value) {
        fields.put(name, value);
        return this;
    }

    /** A number; what JSON has no form for, such as infinity, becomes {@code null}. */
    public Json put(String name, double value) {
        fields.put(name, Double.isFinite(value) ? (Double) value : null);
        return this;
    }

    public Json put(String name, boolean value) {
        fields.put(name, value);
        return this;
    }

    public Json put(String name, Json value) {
        fields.set(name, value.fields);
        return this;
    }

    /** Texts, numbers, booleans and objects; anything else by its text. */
    public Json put(String name, Collection<?> values) {
        ArrayNode array = fields.putArray(name);
        for (Object value : values) {
            if (value instanceof Json object) {
                array.add(object.fields);
            } else if (value instanceof Number || value instanceof Boolean) {
                array.addPOJO(value);
            } else {
                array.add(String.valueOf(value));
            }
        }
        return this;
    }

    /** Nothing if there is no value. */
    public Json put(String name, Optional<String> value) {
        value.ifPresent(present -> put(name, present));
        return this;
    }

    /** A value that is JSON already, on one line. */
    public Json putRaw(String name, String json) {
        fields.putRawValue(name, new RawValue(json));
        return this;
    }

    /** Returns a copy in which each text is replaced, at any depth. The function gets the name of its field and the text. */
    public Json mapTexts(BinaryOperator<String> replacement) {
        try {
            Json copy = new Json();
            copy.fields.setAll((ObjectNode) mapTexts("", Parser.JSON.readTree(toString()), replacement));
            return copy;
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JsonNode mapTexts(String field, JsonNode node, BinaryOperator<String> replacement) {
        if (node instanceof ObjectNode object) {
            object.properties().forEach(each -> each.setValue(mapTexts(each.getKey(), each.getValue(), replacement)));
        } else if (node instanceof ArrayNode array) {
            IntStream.range(0, array.size()).forEach(i -> array.set(i, mapTexts(field, array.get(i), replacement)));
        }
        return node.isTextual() ? TextNode.valueOf(replacement.apply(field, node.textValue())) : node;
    }

    @Override
    public String toString() {
        return UnicodeText.escapeLoneSurrogates(fields.toString());
    }
}
