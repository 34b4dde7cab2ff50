package io.akkord.table.internal.source.staging;

import io.akkord.table.internal.engine.Sql;

/** How the values of a column are staged, with Parquet's numbers for the physical and the converted type. */
public enum Encoding {
    /** Whole numbers, and 0 or 1 for booleans. */
    LONG(2, -1),
    DOUBLE(5, -1),
    /** Days since 1970, as an int. */
    DATE(1, 6),
    /** Microseconds since midnight. */
    TIME(2, 8),
    /** Microseconds since 1970. */
    TIMESTAMP(2, 10),
    /** Microseconds since 1970 in UTC. */
    INSTANT(2, -1),
    /** UTF-8 that a cast turns into the column's type without loss. */
    TEXT(6, 0),
    /** JSON that is known to fit the column's nested type. */
    NESTED(6, 0),
    BYTES(6, -1);

    final int physical;
    final int converted;

    Encoding(int physical, int converted) {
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
