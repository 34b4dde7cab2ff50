package io.akkord.table.internal.source.parquet;

import io.akkord.table.internal.scan.Bounds;
import io.akkord.table.internal.scan.Value;
import io.akkord.table.internal.source.thrift.Struct;
import io.akkord.table.internal.value.SqlType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Reads the statistics of a row group. The numbers of fields and types are those of the format's {@code parquet.thrift}. */
final class ChunkBounds {
    private static final int SIGNED_MAX = 1;
    private static final int SIGNED_MIN = 2;
    private static final int NULL_COUNT = 3;
    private static final int MAX_VALUE = 5;
    private static final int MIN_VALUE = 6;
    private static final int NAN_COUNT = 9;
    private static final int BOOLEAN = 0;
    private static final int INT32 = 1;
    private static final int INT64 = 2;
    private static final int FLOAT = 4;
    private static final int DOUBLE = 5;
    private static final int BYTE_ARRAY = 6;
    private static final int FIXED_BYTE_ARRAY = 7;

    private ChunkBounds() {}

    /** @param tableType to which the stored values are converted */
    static Bounds of(StoredField field, Footer.RowGroup group, String tableType, Decoding decoding) {
        String type = field.type().toString();
        Struct statistics = group.chunks().get(field.node().leaf()).statistics().orElse(null);
        if (statistics == null
                || field.type().kind() != SqlType.Kind.SCALAR
                || !field.node().children().isEmpty()
                || !Value.survivesCast(type, tableType)
                || Value.castUsesTimeZone(type, tableType)
                || !decoding.utf8Validation().equals("strict")) {
            return Bounds.UNKNOWN;
        }
        try {
            Optional<Value> min = bound(field, statistics, MIN_VALUE, SIGNED_MIN);
            Optional<Value> max = bound(field, statistics, MAX_VALUE, SIGNED_MAX);
            return new Bounds(
                    min,
                    // Some writers truncate a long maximum without rounding it up.
                    type.equals("VARCHAR") ? max.map(Value::aboveExtensions) : max,
                    !isZero(statistics, NULL_COUNT),
                    min.isPresent() || statistics.i64(NULL_COUNT) != group.rows(),
                    Value.isFloating(type) && decoding.canHaveNaN() && !isZero(statistics, NAN_COUNT));
        } catch (BufferUnderflowException | IllegalArgumentException malformed) {
            return Bounds.UNKNOWN;
        }
    }

    private static boolean isZero(Struct statistics, int count) {
        return statistics.has(count) && statistics.i64(count) == 0;
    }

    /** The older field was always computed by a signed comparison, which is right only for signed numbers. */
    private static Optional<Value> bound(StoredField field, Struct statistics, int current, int older) {
        String type = field.type().text();
        int physical = field.node().physicalType();
        boolean isUnsigned = type.startsWith("U");
        int number = statistics.has(current) || isUnsigned || physical >= BYTE_ARRAY ? current : older;
        if (!statistics.has(number)) {
            return Optional.empty();
        }
        ByteBuffer bytes = statistics.binary(number);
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
            case BYTE_ARRAY, FIXED_BYTE_ARRAY ->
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
