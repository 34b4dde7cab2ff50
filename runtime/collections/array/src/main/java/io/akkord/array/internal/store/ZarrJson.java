package io.akkord.array.internal.store;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads Zarr metadata into maps, lists, strings, numbers, booleans and null. Integers become {@link BigInteger}s, and other
 * numbers become doubles. It uses Jackson's streaming parser, which starts much faster than an object mapper.
 */
final class ZarrJson {

    /** Python writes NaN and Infinity without quotes, although JSON does not allow that. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .build();

    private ZarrJson() {}

    /**
     * Parses the text of a metadata file.
     *
     * @throws IllegalArgumentException if the text is not exactly one JSON object
     */
    static Map<String, @Nullable Object> object(String text) throws IOException {
        try (JsonParser parser = JSON.createParser(text)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw new JsonParseException(parser, "it does not begin with a brace");
            }
            Map<String, @Nullable Object> object = readObject(parser);
            if (parser.nextToken() != null) {
                throw new JsonParseException(parser, "a second value follows the first");
            }
            return object;
        } catch (JsonProcessingException e) {
            String where =
                    e.getLocation() == null ? "" : " (line " + e.getLocation().getLineNr() + ")";
            throw new IllegalArgumentException("it is not a JSON object: " + e.getOriginalMessage() + where, e);
        }
    }

    private static Map<String, @Nullable Object> readObject(JsonParser parser) throws IOException {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String key = parser.currentName();
            parser.nextToken();
            object.put(key, readValue(parser));
        }
        return object;
    }

    private static List<@Nullable Object> readList(JsonParser parser) throws IOException {
        List<@Nullable Object> list = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            list.add(readValue(parser));
        }
        return list;
    }

    private static @Nullable Object readValue(JsonParser parser) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> readObject(parser);
            case START_ARRAY -> readList(parser);
            case VALUE_NUMBER_INT -> parser.getBigIntegerValue();
            case VALUE_NUMBER_FLOAT -> parser.getDoubleValue();
            case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
            case VALUE_NULL -> null;
            default -> parser.getText();
        };
    }

    /** Returns the list that the object has under the key. */
    static List<?> list(Map<?, ?> object, String key) {
        if (object.get(key) instanceof List<?> list) {
            return list;
        }
        throw new IllegalArgumentException("its \"" + key + "\" is " + object.get(key) + " instead of a list");
    }

    /** Returns the list of integers that the object has under the key. */
    static long[] longs(Map<?, ?> object, String key) {
        return list(object, key).stream()
                .mapToLong(one -> one instanceof BigInteger number ? number.longValueExact() : notWhole(key, one))
                .toArray();
    }

    /** Like {@link #longs}, for integers that fit into 32 bits. */
    static int[] ints(Map<?, ?> object, String key) {
        return Arrays.stream(longs(object, key)).mapToInt(Math::toIntExact).toArray();
    }

    private static long notWhole(String key, @Nullable Object value) {
        throw new IllegalArgumentException("its \"" + key + "\" has " + value + " where an integer is expected");
    }
}
