package io.akkord.formats.avro;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;

/** The values of an Avro block as Jackson's tokens, times as text in ISO 8601. No class that a schema names is loaded. */
final class AvroTokens {
    private static final int MOST_DEPTH = 200;

    private final AvroInput input;
    private final BinaryDecoder in;
    private final TokenBuffer out = new TokenBuffer(null, false);

    private AvroTokens(AvroInput input) {
        this.input = input;
        this.in = input.decoder();
    }

    /** Reads the next value. */
    static JsonParser of(AvroInput input, Schema schema) throws IOException {
        AvroTokens tokens = new AvroTokens(input);
        tokens.copy(schema, 0);
        return tokens.out.asParser();
    }

    private void copy(Schema schema, int depth) throws IOException {
        if (depth > MOST_DEPTH) {
            throw new IOException("values are nested more than " + MOST_DEPTH + " deep");
        }
        input.countValue();
        switch (schema.getType()) {
            case NULL -> out.writeNull();
            case BOOLEAN -> out.writeBoolean(in.readBoolean());
            case INT, LONG -> whole(schema, input.whole(schema));
            case FLOAT -> out.writeNumber(in.readFloat());
            case DOUBLE -> out.writeNumber(in.readDouble());
            case STRING -> out.writeString(input.text());
            case ENUM -> out.writeString(input.oneOf(schema.getEnumSymbols()));
            case BYTES, FIXED -> binary(schema, input.binary(schema));
            case UNION -> copy(input.oneOf(schema.getTypes()), depth);
            case RECORD -> fields(schema, depth + 1);
            case ARRAY -> elements(schema.getElementType(), depth + 1);
            case MAP -> entries(schema.getValueType(), depth + 1);
        }
    }

    private void fields(Schema record, int depth) throws IOException {
        out.writeStartObject();
        for (Schema.Field field : record.getFields()) {
            out.writeFieldName(field.name());
            copy(field.schema(), depth);
        }
        out.writeEndObject();
    }

    private void elements(Schema element, int depth) throws IOException {
        out.writeStartArray();
        for (long left = in.readArrayStart(); left > 0; left = left > 1 ? left - 1 : in.arrayNext()) {
            copy(element, depth);
        }
        out.writeEndArray();
    }

    private void entries(Schema value, int depth) throws IOException {
        out.writeStartObject();
        for (long left = in.readMapStart(); left > 0; left = left > 1 ? left - 1 : in.mapNext()) {
            out.writeFieldName(input.text());
            copy(value, depth);
        }
        out.writeEndObject();
    }

    private void whole(Schema schema, long value) throws IOException {
        String logical =
                schema.getLogicalType() == null ? "" : schema.getLogicalType().getName();
        Object time = switch (logical) {
            case "date" -> LocalDate.ofEpochDay(value);
            case "time-millis", "time-micros" ->
                LocalTime.ofNanoOfDay(span(logical, value).toNanos());
            case "timestamp-millis", "timestamp-micros", "timestamp-nanos" -> Instant.EPOCH.plus(span(logical, value));
            case "local-timestamp-millis", "local-timestamp-micros", "local-timestamp-nanos" ->
                LocalDate.EPOCH.atStartOfDay().plus(span(logical, value));
            default -> null;
        };
        if (time == null) {
            out.writeNumber(value);
        } else {
            out.writeString(time.toString());
        }
    }

    private static Duration span(String logical, long value) {
        return Duration.of(
                value,
                ChronoUnit.valueOf(
                        logical.substring(logical.lastIndexOf('-') + 1).toUpperCase(Locale.ROOT)));
    }

    private void binary(Schema schema, byte[] bytes) throws IOException {
        if (schema.getLogicalType() instanceof LogicalTypes.Decimal decimal) {
            out.writeNumber(new BigDecimal(new BigInteger(bytes), decimal.getScale()));
        } else {
            out.writeBinary(bytes);
        }
    }
}
