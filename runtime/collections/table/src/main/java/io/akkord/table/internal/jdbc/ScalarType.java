package io.akkord.table.internal.jdbc;

import io.akkord.database.Dialect;
import io.akkord.database.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Types;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The type of a column, or of the elements or fields in it, with the limits to which the database rounds values.
 *
 * @param name is the database's own, in lower case
 * @param precision is zero if the type declares none
 * @param scale counts the digits after the point of a number, or of the seconds in a time
 * @param unit is the last field of an interval
 * @param isField whether it is a part of a composite type or of a range
 */
public record ScalarType(Kind kind, String name, int precision, int scale, ChronoUnit unit, boolean isField) {

    /** The scale of a floating-point type that declares none, as MariaDB reports it. */
    public static final int NO_SCALE = 31;

    public enum Kind {
        WHOLE("(tiny|small|medium|big)?(int|serial)[248]?|integer|year"),
        DECIMAL("numeric|decimal"),
        MONEY("money"),
        FLOAT("float4?"),
        DOUBLE("float8|double"),
        BOOLEAN("bool(ean)?"),
        DATE("date"),
        TIME("time(tz)?"),
        TIMESTAMP("datetime|timestamp(tz)?"),
        INTERVAL("interval"),
        TEXT("(bp|var)?char|(tiny|medium|long)?text|name"),
        BYTES("bytea|(var)?binary|(tiny|medium|long)?blob"),
        OTHER(".*");

        private final Pattern names;

        Kind(String names) {
            this.names = Pattern.compile(names);
        }

        static Kind named(String name) {
            return Stream.of(values())
                    .filter(kind -> kind.names.matcher(name).matches())
                    .findFirst()
                    .orElse(OTHER);
        }

        static Kind ofJdbc(int type) {
            return switch (type) {
                case Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT -> WHOLE;
                case Types.NUMERIC, Types.DECIMAL -> DECIMAL;
                case Types.REAL -> FLOAT;
                case Types.FLOAT, Types.DOUBLE -> DOUBLE;
                case Types.DATE -> DATE;
                case Types.TIME, Types.TIME_WITH_TIMEZONE -> TIME;
                case Types.TIMESTAMP, Types.TIMESTAMP_WITH_TIMEZONE, TargetColumn.DATETIMEOFFSET -> TIMESTAMP;
                default -> OTHER;
            };
        }
    }

    /** Follows domains, arrays, composite types and ranges. Multiranges have a column in the catalog only since version 14. */
    private static final String OF_POSTGRESQL = """
            WITH RECURSIVE part(name, type, modifier, is_field) AS (
              SELECT attname, atttypid, atttypmod, false FROM pg_attribute
              WHERE attrelid = ?::regclass AND attnum > 0 AND NOT attisdropped
              UNION
              SELECT p.name, i.type, i.modifier, p.is_field OR i.is_field
              FROM part p JOIN pg_type t ON t.oid = p.type, LATERAL (
                SELECT t.typbasetype, t.typtypmod, false WHERE t.typtype = 'd'
                UNION ALL SELECT t.typelem, p.modifier, false WHERE t.typtype = 'b' AND t.typcategory = 'A'
                UNION ALL SELECT atttypid, atttypmod, true FROM pg_attribute
                  WHERE attrelid = t.typrelid AND attnum > 0 AND NOT attisdropped
                UNION ALL SELECT rngsubtype, -1, true FROM pg_range r
                  WHERE t.typtype IN ('r', 'm') AND t.oid::text IN (rngtypid::text, to_jsonb(r) ->> 'rngmultitypid')
              ) i(type, modifier, is_field))
            SELECT p.name, t.typname, format_type(p.type, p.modifier), p.is_field FROM part p JOIN pg_type t ON t.oid = p.type
            WHERE t.typtype IN ('b', 'e') AND t.typcategory <> 'A' ORDER BY 1, 3""";

    private static final Pattern MODIFIER = Pattern.compile("\\((\\d+)(?:,(-?\\d+))?\\)");
    private static final Pattern LAST_FIELD = Pattern.compile("interval.* (year|month|day|hour|minute)");

    /** Takes what a driver reports. */
    static ScalarType of(Dialect dialect, int type, String typeName, int precision, int scale) {
        String name = typeName.toLowerCase(Locale.ROOT).replaceFirst(" unsigned$", "");
        if (dialect == Dialect.POSTGRESQL && name.equals("char")) {
            // This is the internal type of one byte, to which a longer text is cut.
            return new ScalarType(Kind.TEXT, "varchar", 1, 0, ChronoUnit.SECONDS, false);
        }
        Kind kind = switch (dialect) {
            case POSTGRESQL, MYSQL -> Kind.named(name);
            // The columns of SQLite take values of any type as they are.
            default -> dialect == Dialect.SQLITE || name.equals("decfloat") ? Kind.OTHER : Kind.ofJdbc(type);
        };
        int places = switch (kind) {
            case FLOAT, DOUBLE -> dialect == Dialect.MYSQL ? scale : NO_SCALE;
            // PostgreSQL's driver reports a negative scale as the unsigned number of eleven bits that the server
            // stores.
            case DECIMAL -> dialect == Dialect.POSTGRESQL && scale > 1000 ? scale - 2048 : scale;
            default -> scale;
        };
        return new ScalarType(kind, name, precision, places, ChronoUnit.SECONDS, false);
    }

    /** Whether PostgreSQL's driver hides limits within a type. */
    static boolean isHidden(int type, String typeName) {
        return (type == Types.ARRAY || type == Types.STRUCT || type == Types.OTHER) && !typeName.matches("jsonb?|uuid");
    }

    /** Asks the catalog of PostgreSQL for the types in each column of a table. */
    static Map<String, List<ScalarType>> inPostgres(Connection connection, String table) throws SQLException {
        Statements.Reader<Map<String, List<ScalarType>>> reader = rows -> {
            Map<String, List<ScalarType>> types = new HashMap<>();
            while (rows.next()) {
                types.computeIfAbsent(rows.getString(1), _ -> new ArrayList<>())
                        .add(parse(rows.getString(2), rows.getString(3), rows.getBoolean(4)));
            }
            return types;
        };
        return Statements.query(connection, OF_POSTGRESQL, 0, reader, table);
    }

    private static ScalarType parse(String name, String declared, boolean isField) {
        Kind kind = Kind.named(name);
        Matcher modifier = MODIFIER.matcher(declared);
        boolean hasModifier = modifier.find();
        int precision = hasModifier ? Integer.parseInt(modifier.group(1)) : 0;
        int scale = switch (kind) {
            case DECIMAL -> hasModifier ? Integer.parseInt(modifier.group(2)) : 0;
            case FLOAT, DOUBLE -> NO_SCALE;
            case TIME, TIMESTAMP, INTERVAL -> hasModifier ? precision : 6;
            default -> 0;
        };
        Matcher field = LAST_FIELD.matcher(declared);
        ChronoUnit unit = field.matches()
                ? ChronoUnit.valueOf(field.group(1).toUpperCase(Locale.ROOT) + "S")
                : ChronoUnit.SECONDS;
        return new ScalarType(kind, name, precision, scale, unit, isField);
    }

    /** Whether both round alike. A generated column has a name of its own for its type. */
    boolean hasLimitsOf(ScalarType other) {
        return precision == other.precision && scale == other.scale && unit == other.unit;
    }
}
