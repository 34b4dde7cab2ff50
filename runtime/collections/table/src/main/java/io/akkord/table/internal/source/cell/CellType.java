package io.akkord.table.internal.source.cell;

import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.staging.Encoding;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A type that text can be read as.
 *
 * @param name as DuckDB writes it
 * @param precision bits of a binary number, digits of a decimal
 */
public record CellType(String name, Kind kind, int precision, int scale) {
    public static final CellType VARCHAR = new CellType("VARCHAR", Kind.TEXT, 0, 0);

    private static final Pattern DECIMAL =
            Pattern.compile("(?:DECIMAL|NUMERIC) *\\( *([1-9]|[12]\\d|3[0-8]) *(?:, *(\\d\\d?) *)?\\)");

    public enum Kind {
        TEXT(Encoding.TEXT),
        BOOLEAN(Encoding.LONG),
        INTEGER(Encoding.LONG),
        DECIMAL(Encoding.TEXT),
        FLOATING(Encoding.DOUBLE),
        DATE(Encoding.DATE),
        TIME(Encoding.TIME),
        TIMESTAMP(Encoding.TIMESTAMP),
        INSTANT(Encoding.INSTANT);

        private final Encoding encoding;

        Kind(Encoding encoding) {
            this.encoding = encoding;
        }
    }

    public static CellType of(String written) {
        String name = written.strip().toUpperCase(Locale.ROOT);
        return switch (name) {
            case "VARCHAR", "TEXT", "STRING", "CHAR" -> VARCHAR;
            case "JSON" -> new CellType(name, Kind.TEXT, 0, 0);
            case "BOOLEAN", "BOOL" -> new CellType("BOOLEAN", Kind.BOOLEAN, 0, 0);
            case "TINYINT" -> new CellType(name, Kind.INTEGER, Byte.SIZE, 0);
            case "SMALLINT" -> new CellType(name, Kind.INTEGER, Short.SIZE, 0);
            case "INTEGER", "INT", "INT4", "INT32" -> new CellType("INTEGER", Kind.INTEGER, Integer.SIZE, 0);
            case "BIGINT", "LONG", "INT8", "INT64" -> new CellType("BIGINT", Kind.INTEGER, Long.SIZE, 0);
            case "FLOAT", "REAL", "FLOAT4" -> new CellType("FLOAT", Kind.FLOATING, Float.SIZE, 0);
            case "DOUBLE", "FLOAT8", "DOUBLE PRECISION" -> new CellType("DOUBLE", Kind.FLOATING, Double.SIZE, 0);
            case "DATE" -> new CellType(name, Kind.DATE, 0, 0);
            case "TIME" -> new CellType(name, Kind.TIME, 0, 0);
            case "TIMESTAMP", "DATETIME" -> new CellType("TIMESTAMP", Kind.TIMESTAMP, 0, 0);
            case "TIMESTAMPTZ", "TIMESTAMP WITH TIME ZONE" ->
                new CellType("TIMESTAMP WITH TIME ZONE", Kind.INSTANT, 0, 0);
            case "DECIMAL", "NUMERIC" -> decimal("DECIMAL(18,3)");
            default -> name.matches("(VAR)?CHAR *\\(\\d+\\)") ? VARCHAR : decimal(name);
        };
    }

    public Encoding encoding() {
        return kind.encoding;
    }

    public boolean isNumber() {
        return kind == Kind.INTEGER || kind == Kind.DECIMAL || kind == Kind.FLOATING;
    }

    /** The two between which its values may be ambiguous, or none. */
    List<Convention> conventions() {
        return switch (kind) {
            case INTEGER, DECIMAL, FLOATING -> List.of(Convention.DECIMAL_POINT, Convention.DECIMAL_COMMA);
            case DATE, TIMESTAMP, INSTANT -> List.of(Convention.DAY_FIRST, Convention.MONTH_FIRST);
            case TEXT, BOOLEAN, TIME -> List.of();
        };
    }

    private static CellType decimal(String name) {
        Matcher decimal = DECIMAL.matcher(name);
        if (decimal.matches()) {
            int precision = Integer.parseInt(decimal.group(1));
            int scale = Integer.parseInt(Objects.requireNonNullElse(decimal.group(2), "0"));
            if (scale <= precision) {
                return new CellType("DECIMAL(" + precision + "," + scale + ")", Kind.DECIMAL, precision, scale);
            }
        }
        throw GivenOptions.wrong(
                "types",
                name,
                "VARCHAR, JSON, BOOLEAN, TINYINT, SMALLINT, INTEGER, BIGINT, FLOAT, DOUBLE, DECIMAL(p,s), DATE, TIME,"
                        + " TIMESTAMP or TIMESTAMPTZ; cast to other types in the query");
    }
}
