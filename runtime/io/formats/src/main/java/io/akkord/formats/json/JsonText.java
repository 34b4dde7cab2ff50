package io.akkord.formats.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import java.io.CharConversionException;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads and writes single records as JSON, for bags and streams. */
public final class JsonText {
    /** A mapper remembers its classes, so each has one that goes with its class loader. */
    private static final ClassValue<ObjectReader> READERS = new ClassValue<>() {
        @Override
        protected ObjectReader computeValue(Class<?> type) {
            return StrictJson.newMapper().readerFor(type);
        }
    };

    private static final ClassValue<ObjectWriter> WRITERS = new ClassValue<>() {
        @Override
        protected ObjectWriter computeValue(Class<?> type) {
            return newWriter();
        }
    };

    private static final ClassValue<Optional<FlatRecordReader>> FLAT_READERS = new ClassValue<>() {
        @Override
        protected Optional<FlatRecordReader> computeValue(Class<?> type) {
            return FlatRecordReader.of(type);
        }
    };

    private JsonText() {}

    /** Makes the parsers for {@link #read}. */
    public static ObjectReader reader(Class<?> type) {
        return READERS.get(type);
    }

    /** Returns a writer for records of any class. It remembers their classes, so do not keep it beyond a task. */
    public static ObjectWriter newWriter() {
        return StrictJson.newMapper().writer();
    }

    /** Reads the value at which the parser stands, or its next. */
    public static <T> T read(Class<T> type, JsonParser parser) throws IOException {
        return reader(type).readValue(new ExactParser(parser));
    }

    /** @throws IllegalArgumentException if the bytes are not one such record */
    public static <T> T parse(Class<T> type, byte[] json) throws IOException {
        FlatRecordReader flat = FLAT_READERS.get(type).orElse(null);
        Object record = flat == null ? null : flat.read(json);
        return record == null ? parseAny(type, json) : type.cast(record);
    }

    static <T> T parseAny(Class<T> type, byte[] json) throws IOException {
        try (JsonParser parser = reader(type).createParser(json)) {
            T record = read(type, parser);
            if (parser.nextToken() != null) {
                throw new IllegalArgumentException("a second value follows the first");
            }
            if (parser.currentLocation().getByteOffset() >= 0) {
                refusePadding(json);
            }
            return record;
        } catch (JsonProcessingException e) {
            boolean isObject = new String(json, UTF_8).strip().endsWith("}");
            throw new IllegalArgumentException(
                    describe(e)
                            + (isObject ? "" : "; each message, or each line of a file, must be one complete record"),
                    e);
        } catch (CharConversionException e) {
            // Jackson takes bytes that begin with zeros for UTF-32.
            throw new IllegalArgumentException("it is not JSON in UTF-8: " + e.getMessage(), e);
        }
    }

    /** Jackson's parser for UTF-8 pads names with the byte 0xFF, so it can take a damaged name for one that it has seen before. */
    private static void refusePadding(byte[] json) {
        for (byte each : json) {
            if (each == (byte) 0xFF) {
                throw new IllegalArgumentException("it is not JSON in UTF-8: it contains the byte 0xff");
            }
        }
    }

    /** @throws IllegalArgumentException if it has no form in JSON */
    public static byte[] of(Object record) {
        try {
            return WRITERS.get(record.getClass()).writeValueAsBytes(record);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(describe(e), e);
        }
    }

    /** What is wrong, after the path of its field. */
    public static String describe(JsonProcessingException fault) {
        String what = JsonSyntax.describe(fault)
                .replaceFirst(
                        "Missing required creator property.*",
                        "it is missing; declare it as an Optional if it may be absent");
        if (!(fault instanceof JsonMappingException mapping)
                || mapping.getPath().isEmpty()) {
            return what;
        }
        String path = mapping.getPath().stream()
                .map(step -> step.getFieldName() == null ? "[" + step.getIndex() + "]" : "." + step.getFieldName())
                .collect(Collectors.joining());
        return "field " + path.substring(path.startsWith(".") ? 1 : 0) + ": " + what;
    }
}
