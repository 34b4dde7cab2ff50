package io.akkord.table.internal.source.staging;

import io.akkord.table.internal.engine.Sql;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.Type;
import org.jspecify.annotations.Nullable;

/** How the values of a column are staged, with Parquet's physical and converted type. */
public enum Encoding {
    /** Whole numbers, and 0 or 1 for booleans. */
    LONG(Type.INT64, null),
    DOUBLE(Type.DOUBLE, null),
    /** Days since 1970, as an int. */
    DATE(Type.INT32, ConvertedType.DATE),
    /** Microseconds since midnight. */
    TIME(Type.INT64, ConvertedType.TIME_MICROS),
    /** Microseconds since 1970. */
    TIMESTAMP(Type.INT64, ConvertedType.TIMESTAMP_MICROS),
    /** Microseconds since 1970 in UTC. */
    INSTANT(Type.INT64, null),
    /** UTF-8 that a cast turns into the column's type without loss. */
    TEXT(Type.BYTE_ARRAY, ConvertedType.UTF8),
    /** JSON that is known to fit the column's nested type. */
    NESTED(Type.BYTE_ARRAY, ConvertedType.UTF8),
    BYTES(Type.BYTE_ARRAY, null);

    final Type physical;
    final @Nullable ConvertedType converted;

    Encoding(Type physical, @Nullable ConvertedType converted) {
        this.physical = physical;
        this.converted = converted;
    }

    /** SQL for the staged value in its type. */
    String decode(String staged, String type) {
        return switch (this) {
            case INSTANT -> "make_timestamptz(" + staged + ")";
            case NESTED -> "json_transform(" + staged + ", to_json(" + Sql.text(type) + "))";
            default -> Sql.cast(staged, type);
        };
    }
}
