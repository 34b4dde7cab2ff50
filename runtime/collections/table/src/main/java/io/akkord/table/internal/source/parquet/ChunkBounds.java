package io.akkord.table.internal.source.parquet;

import io.akkord.table.internal.scan.Bounds;
import io.akkord.table.internal.scan.Value;
import io.akkord.table.internal.value.SqlType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import org.apache.parquet.format.Statistics;
import org.apache.parquet.format.Type;
import org.jspecify.annotations.Nullable;

/** Reads the statistics of a row group. */
final class ChunkBounds {

    private ChunkBounds() {}

    /** @param tableType to which the stored values are converted */
    static Bounds of(StoredField field, Footer.RowGroup group, String tableType, Decoding decoding) {
        String type = field.type().toString();
        Statistics statistics =
                group.chunks().get(field.node().leaf()).statistics().orElse(null);
        if (statistics == null
                || field.type().kind() != SqlType.Kind.SCALAR
                || !field.node().children().isEmpty()
                || !Value.survivesCast(type, tableType)
                || Value.castUsesTimeZone(type, tableType)
                || !decoding.utf8Validation().equals("strict")) {
            return Bounds.UNKNOWN;
        }
        try {
            Optional<Value> min = bound(field, statistics.min_value, statistics.min);
            Optional<Value> max = bound(field, statistics.max_value, statistics.max);
            return new Bounds(
                    min,
                    // Some writers truncate a long maximum without rounding it up.
                    type.equals("VARCHAR") ? max.map(Value::aboveExtensions) : max,
                    !statistics.isSetNull_count() || statistics.null_count != 0,
                    min.isPresent() || statistics.null_count != group.rows(),
                    Value.isFloating(type)
                            && decoding.canHaveNaN()
                            && (!statistics.isSetNan_count() || statistics.nan_count != 0));
        } catch (BufferUnderflowException | IllegalArgumentException malformed) {
            return Bounds.UNKNOWN;
        }
    }

    /** The older field was always computed by a signed comparison, which is right only for signed numbers. */
    private static Optional<Value> bound(StoredField field, @Nullable ByteBuffer current, @Nullable ByteBuffer older) {
        String type = field.type().text();
        Type physical = field.node().element().type;
        boolean isUnsigned = type.startsWith("U");
        ByteBuffer stored =
                current != null || isUnsigned || physical == Type.BYTE_ARRAY || physical == Type.FIXED_LEN_BYTE_ARRAY
                        ? current
                        : older;
        if (stored == null || physical == null) {
            return Optional.empty();
        }
        ByteBuffer bytes = stored.slice().order(ByteOrder.LITTLE_ENDIAN);
        return switch (physical) {
            case BOOLEAN -> Value.of(bytes.get());
            case INT32 ->
                integer(
                        field,
                        BigInteger.valueOf(isUnsigned ? Integer.toUnsignedLong(bytes.getInt()) : bytes.getInt()));
            case INT64 ->
                integer(
                        field,
                        isUnsigned
                                ? new BigInteger(Long.toUnsignedString(bytes.getLong()))
                                : BigInteger.valueOf(bytes.getLong()));
            case FLOAT -> Value.of(bytes.getFloat());
            case DOUBLE -> Value.of(bytes.getDouble());
            case BYTE_ARRAY, FIXED_LEN_BYTE_ARRAY ->
                type.equals("VARCHAR")
                        ? Optional.of(Value.ofUtf8(bytes))
                        : integer(field, new BigInteger(bytes.array(), bytes.arrayOffset(), bytes.remaining()));
            default -> Optional.empty();
        };
    }

    private static Optional<Value> integer(StoredField field, BigInteger unscaled) {
        String type = field.type().text();
        if (type.equals("DATE")) {
            return Optional.of(Value.of(new BigDecimal(unscaled.multiply(BigInteger.valueOf(Value.SECONDS_A_DAY)))));
        }
        return Value.scale(type)
                .or(() -> field.node().timestampScale().filter(scale -> scale < 9 || type.endsWith("_NS")))
                .map(scale -> Value.of(new BigDecimal(unscaled, scale)));
    }
}
