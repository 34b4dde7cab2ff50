package io.akkord.table.internal.value;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.schema.Column;
import java.math.BigInteger;
import java.sql.Array;
import java.sql.Blob;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Struct;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Makes plain Java values of what the driver gives. What it would change, or give as a class of its own, is asked for as text. */
public final class FromEngine {
    private static final Set<String> AS_THEY_ARE = Set.of("BOOLEAN", "BLOB", "UUID");
    private static final Pattern INSTANT = Pattern.compile("TIMESTAMP WITH TIME ZONE|TIMESTAMPTZ_NS");

    private FromEngine() {}

    /** The query whose rows {@link #row} reads. */
    public static String select(String select, List<SqlType> types) {
        return "SELECT " + Sql.list(types.size(), i -> types.get(i).castScalars("#" + (i + 1), FromEngine::fetchedAs))
                + " FROM (" + select + ")";
    }

    /**
     * As {@link #select(String, List)}, as the last query of a workspace in any time zone. The engine drops the seconds of historical
     * offsets from its texts, so rows with instants are computed first, and then read in UTC.
     */
    static String select(Workspace workspace, String select, List<SqlType> types, String limit) throws SQLException {
        if (!INSTANT.matcher(types.toString()).find() || TimeZoneBinding.isUtc(workspace)) {
            return select(select, types) + limit;
        }
        workspace.execute("CREATE TEMP TABLE \"fetched#\" AS FROM (" + select + ")" + limit);
        TimeZoneBinding.reset(workspace);
        return select("FROM \"fetched#\"", types);
    }

    public static List<SqlType> types(List<Column> columns) {
        return columns.stream().map(column -> SqlType.parse(column.type())).toList();
    }

    private static SqlType fetchedAs(SqlType type) {
        return AS_THEY_ARE.contains(type.text())
                        || (type.isNumber() && !type.text().equals("BIGNUM"))
                ? type
                : SqlType.VARCHAR;
    }

    public static List<@Nullable Object> row(ResultSet row, List<SqlType> types) throws SQLException {
        List<@Nullable Object> values = new ArrayList<>(types.size());
        for (int i = 0; i < types.size(); i++) {
            values.add(value(row.getObject(i + 1), types.get(i)));
        }
        return values;
    }

    private static @Nullable Object value(@Nullable Object given, SqlType type) throws SQLException {
        if (given == null) {
            return null;
        }
        if (given instanceof Blob blob) {
            return blob.length() == 0 ? new byte[0] : blob.getBytes(1, (int) blob.length());
        }
        return switch (type.kind()) {
            case SCALAR -> given instanceof String text ? parse(text, type) : given;
            case LIST -> list((Object[]) ((Array) given).getArray(), i -> type.child(0));
            case TUPLE -> list(((Struct) given).getAttributes(), type::child);
            case STRUCT -> struct(((Struct) given).getAttributes(), type);
            case MAP -> map((Map<?, ?>) given, type);
        };
    }

    /** The value of a scalar type that was cast to text. */
    public static Object parse(String text, SqlType type) {
        return switch (type.text()) {
            case "DATE" -> TimeTexts.date(text);
            case "TIME", "TIME_NS" -> TimeTexts.time(text);
            case "TIME WITH TIME ZONE" -> TimeTexts.offsetTime(text);
            case "TIMESTAMP", "TIMESTAMP_S", "TIMESTAMP_MS", "TIMESTAMP_NS" -> TimeTexts.dateTime(text);
            case "TIMESTAMP WITH TIME ZONE", "TIMESTAMPTZ_NS" -> TimeTexts.instant(text);
            case "INTERVAL" -> TimeTexts.interval(text);
            case "BIGNUM" -> new BigInteger(text);
            default -> text;
        };
    }

    private static Object list(Object[] elements, IntFunction<SqlType> types) throws SQLException {
        List<@Nullable Object> list = new ArrayList<>(elements.length);
        for (int i = 0; i < elements.length; i++) {
            list.add(value(elements[i], types.apply(i)));
        }
        return list;
    }

    private static Object struct(Object[] fields, SqlType type) throws SQLException {
        Map<String, @Nullable Object> struct = new LinkedHashMap<>();
        for (int i = 0; i < fields.length; i++) {
            struct.put(type.names().get(i), value(fields[i], type.child(i)));
        }
        return struct;
    }

    private static Object map(Map<?, ?> entries, SqlType type) throws SQLException {
        Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
        for (Map.Entry<?, ?> entry : entries.entrySet()) {
            map.put(value(entry.getKey(), type.child(0)), value(entry.getValue(), type.child(1)));
        }
        return map;
    }
}
