package io.akkord.table.internal.delta;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.akkord.table.internal.scan.Bounds;
import io.akkord.table.internal.scan.Value;
import io.akkord.table.internal.source.parquet.TableField;
import java.math.BigDecimal;
import java.util.Optional;

/** The statistics of a data file. Writers round and truncate them, so each bound is widened by what they may have lost. */
record DeltaStatistics(JsonNode json) {
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    static DeltaStatistics parse(Optional<String> text) {
        try {
            return new DeltaStatistics(JSON.readTree(text.orElse("{}")));
        } catch (JsonProcessingException unusable) {
            return new DeltaStatistics(JSON.createObjectNode());
        }
    }

    /** Negative if it is unknown. */
    long rows() {
        return json.path("numRecords").asLong(-1);
    }

    Bounds of(String physicalName, TableField field) {
        if (!field.children().isEmpty() || field.reading() == TableField.Reading.REFUSED) {
            return Bounds.UNKNOWN;
        }
        long nulls = json.path("nullCount").path(physicalName).asLong(-1);
        return new Bounds(
                bound(json.path("minValues").path(physicalName), field.type(), -1),
                bound(json.path("maxValues").path(physicalName), field.type(), 1),
                nulls != 0,
                nulls < 0 || nulls != rows(),
                Value.isFloating(field.type()));
    }

    /** @param direction -1 for the minimum and 1 for the maximum */
    private static Optional<Value> bound(JsonNode bound, String type, int direction) {
        // deltalake clamps a whole decimal to the range of a long.
        if (bound.isLong() && (bound.asLong() == Long.MAX_VALUE || bound.asLong() == Long.MIN_VALUE)) {
            return Optional.empty();
        }
        if (bound.isNumber() && (Value.isFloating(type) || type.startsWith("DECIMAL"))) {
            // A decimal may have passed through a double, and a double may have been a float when the file was written.
            BigDecimal number = bound.decimalValue();
            BigDecimal slack = Value.isFloating(type)
                    ? number.abs().movePointLeft(6).add(BigDecimal.valueOf(Float.MIN_VALUE))
                    : number.abs().movePointLeft(14);
            return Optional.of(Value.of(number).plus(direction > 0 ? slack : slack.negate()));
        }
        Optional<Value> value =
                bound.isValueNode() && !bound.isNull() ? Value.parse(type, bound.asText()) : Optional.empty();
        if (type.startsWith("TIMESTAMP")) {
            return value.map(time -> time.plus(BigDecimal.valueOf(direction, 3)));
        } else if (type.equals("VARCHAR")) {
            // Spark has ended truncated maxima with U+FFFD or U+007F, which are not the greatest characters, and has
            // cut surrogate pairs.
            return value.flatMap(text -> Value.parse(type, text.asText().replaceFirst("[?\\x7f\\ufffd]+$", "")))
                    .map(text -> direction > 0 ? text.aboveExtensions() : text);
        }
        return value;
    }
}
