package io.akkord.table.internal.avro;

import io.akkord.formats.avro.AvroInput;
import io.akkord.table.internal.source.staging.ColumnBuffer;
import io.akkord.table.internal.source.staging.Encoding;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.SignStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Locale;
import java.util.UUID;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;

/** Maps Avro's primitive and logical types to SQL. As the specification demands, an unknown logical type is its underlying type. */
final class ScalarTypes {

    static final AvroType NULL =
            new AvroType("INTEGER", Encoding.LONG, (in, out) -> out.addNull(), (in, out) -> out.writeNull());

    private static final int MAX_PRECISION = 38;
    private static final DateTimeFormatter DAY = new DateTimeFormatterBuilder()
            .appendValue(ChronoField.YEAR, 4, 10, SignStyle.NORMAL)
            .appendPattern("-MM-dd")
            .toFormatter(Locale.ROOT);

    private ScalarTypes() {}

    static AvroType of(Schema schema) {
        String logical =
                schema.getLogicalType() == null ? "" : schema.getLogicalType().getName();
        return switch (schema.getType()) {
            case BOOLEAN ->
                AvroType.text("BOOLEAN", in -> Boolean.toString(in.decoder().readBoolean()));
            case INT, LONG -> whole(schema, logical);
            case FLOAT ->
                AvroType.text("FLOAT", in -> Float.toString(in.decoder().readFloat()))
                        .staged(
                                Encoding.DOUBLE,
                                (in, out) -> out.addDouble(in.decoder().readFloat()));
            case DOUBLE ->
                AvroType.text("DOUBLE", in -> Double.toString(in.decoder().readDouble()))
                        .staged(
                                Encoding.DOUBLE,
                                (in, out) -> out.addDouble(in.decoder().readDouble()));
            case STRING ->
                logical.equals("uuid")
                        ? AvroType.text("UUID", in -> UUID.fromString(in.text()).toString())
                        : AvroType.text("VARCHAR", AvroInput::text);
            case ENUM -> AvroType.text("VARCHAR", in -> in.oneOf(schema.getEnumSymbols()));
            case BYTES, FIXED -> binary(schema, logical);
            default -> NULL;
        };
    }

    private static AvroType whole(Schema schema, String logical) {
        long toMicros = logical.endsWith("millis") ? 1000 : 1;
        AvroType.Copier<ColumnBuffer> scaled =
                (in, out) -> out.addLong(Math.multiplyExact(in.decoder().readLong(), toMicros));
        ChronoUnit unit =
                logical.endsWith("nanos") ? ChronoUnit.NANOS : toMicros == 1 ? ChronoUnit.MICROS : ChronoUnit.MILLIS;
        return switch (logical) {
            case "date" ->
                AvroType.text("DATE", in -> DAY.format(LocalDate.ofEpochDay(in.whole(schema))))
                        .staged(Encoding.DATE, (in, out) -> out.addInt((int) in.whole(schema)));
            case "time-millis", "time-micros" ->
                AvroType.text(
                        "TIME",
                        in -> DateTimeFormatter.ISO_LOCAL_TIME.format(LocalTime.ofNanoOfDay(
                                Duration.of(in.whole(schema), unit).toNanos())));
            case "timestamp-millis", "timestamp-micros" ->
                AvroType.text("TIMESTAMP WITH TIME ZONE", in -> timestamp(in, unit) + "+00")
                        .staged(Encoding.INSTANT, scaled);
            case "local-timestamp-millis", "local-timestamp-micros" ->
                AvroType.text("TIMESTAMP", in -> timestamp(in, unit)).staged(Encoding.TIMESTAMP, scaled);
            case "timestamp-nanos" -> AvroType.text("TIMESTAMPTZ_NS", in -> timestamp(in, unit) + "+00");
            case "local-timestamp-nanos" -> AvroType.text("TIMESTAMP_NS", in -> timestamp(in, unit));
            default ->
                AvroType.text(
                                schema.getType() == Schema.Type.INT ? "INTEGER" : "BIGINT",
                                in -> Long.toString(in.whole(schema)))
                        .staged(Encoding.LONG, (in, out) -> out.addLong(in.whole(schema)));
        };
    }

    private static String timestamp(AvroInput in, ChronoUnit unit) throws IOException {
        LocalDateTime time = LocalDate.EPOCH.atStartOfDay().plus(in.decoder().readLong(), unit);
        return DAY.format(time) + " " + DateTimeFormatter.ISO_LOCAL_TIME.format(time);
    }

    private static AvroType binary(Schema schema, String logical) {
        if (schema.getLogicalType() instanceof LogicalTypes.Decimal decimal) {
            return AvroType.text(
                    isTooWide(schema)
                            ? "VARCHAR"
                            : "DECIMAL(" + decimal.getPrecision() + "," + decimal.getScale() + ")",
                    in -> digits(in.binary(schema), decimal));
        }
        return switch (logical) {
            case "uuid" -> AvroType.text("UUID", in -> HexFormat.of().formatHex(in.binary(schema)));
            case "duration" ->
                AvroType.text(
                        "INTERVAL",
                        in -> interval(ByteBuffer.wrap(in.binary(schema)).order(ByteOrder.LITTLE_ENDIAN)));
            default ->
                AvroType.text("BLOB", in -> HexFormat.of().withPrefix("\\x").formatHex(in.binary(schema)))
                        .staged(Encoding.BYTES, (in, out) -> out.addBytes(in.binary(schema)));
        };
    }

    /** Whether it is a decimal with more digits than the engine has, which is read as text. */
    static boolean isTooWide(Schema schema) {
        return schema.getLogicalType() instanceof LogicalTypes.Decimal decimal
                && decimal.getPrecision() > MAX_PRECISION;
    }

    private static String digits(byte[] unscaled, LogicalTypes.Decimal type) throws IOException {
        BigDecimal value = new BigDecimal(new BigInteger(unscaled), type.getScale());
        if (value.precision() > type.getPrecision()) {
            throw new IOException("a decimal has more than the " + type.getPrecision() + " digits of its schema");
        }
        return type.getScale() > MAX_PRECISION ? value.toString() : value.toPlainString();
    }

    private static String interval(ByteBuffer fields) {
        return unsigned(fields) + " months " + unsigned(fields) + " days " + unsigned(fields) + " milliseconds";
    }

    private static String unsigned(ByteBuffer fields) {
        return Integer.toUnsignedString(fields.getInt());
    }
}
