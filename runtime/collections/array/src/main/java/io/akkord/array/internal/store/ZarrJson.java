package io.akkord.array.internal.store;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads Zarr metadata into maps, lists, strings, numbers, booleans and null. Integers become {@link BigInteger}s, and other
 * numbers become doubles.
 */
final class ZarrJson {

    /** Python writes NaN and Infinity without quotes, although JSON does not allow that. */
    private static final ObjectReader JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .enable(DeserializationFeature.USE_BIG_INTEGER_FOR_INTS)
            .build()
            .readerForMapOf(Object.class);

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
            Map<String, @Nullable Object> object = JSON.readValue(parser);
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

    /** Returns the text that the object has under the key, which must be one of the choices. The first is the default. */
    static String choice(Map<?, ?> object, String key, String... choices) {
        Object given = object.get(key);
        if (given != null && !List.of(choices).contains(given.toString())) {
            throw new IllegalArgumentException(
                    "its \"" + key + "\" is " + given + " instead of " + String.join(" or ", choices));
        }
        return given == null ? choices[0] : given.toString();
    }

    /** Refuses other keys, which may change the meaning of the chunks, unless their values say that they do not. */
    static void requireOnly(Map<?, ?> object, String... known) {
        object.forEach((key, value) -> {
            boolean isOptional = value instanceof Map<?, ?> map && Boolean.FALSE.equals(map.get("must_understand"));
            if (value != null && !isOptional && !List.of(known).contains(key.toString())) {
                throw new IllegalArgumentException("it has the unknown entry \"" + key
                        + "\", which may change the meaning of its chunks; save the array without it");
            }
        });
    }

    private static long notWhole(String key, @Nullable Object value) {
        throw new IllegalArgumentException("its \"" + key + "\" has " + value + " where an integer is expected");
    }
}
