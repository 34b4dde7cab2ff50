package io.akkord.jdbc;

import io.akkord.table.Exprs;
import io.akkord.table.Table;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.source.sql.SqlScript;
import io.akkord.table.internal.statement.SqlSession;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.SQLType;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Each execution is planned with its values, which lets these prune files. They never become part of the text. */
final class JdbcPreparedStatement extends JdbcStatement {
    private final String sql;
    private final List<@Nullable Object> values;
    private final BitSet given = new BitSet();

    /** A parameter has the type of its value, so nothing is known beforehand. */
    private final class Parameters extends JdbcObject<ParameterMetaData> {
        Parameters() {
            super(ParameterMetaData.class);
        }

        @Override
        @Nullable
        Object otherwise(Method method, Object[] arguments) throws SQLException {
            return switch (method.getName()) {
                case "getParameterCount" -> values.size();
                case "getParameterType" -> Types.OTHER;
                case "getParameterTypeName" -> "ANY";
                case "getParameterClassName" -> Object.class.getName();
                case "getParameterMode" -> ParameterMetaData.parameterModeIn;
                case "isNullable" -> ParameterMetaData.parameterNullable;
                case "getPrecision", "getScale" -> 0;
                case "isSigned" -> true;
                default -> super.otherwise(method, arguments);
            };
        }
    }

    JdbcPreparedStatement(JdbcConnection connection, String sql) {
        super(connection, PreparedStatement.class, new Warnings());
        this.sql = sql;
        int count = SqlScript.placeholders(sql).stream().reduce(-1, Math::max) + 1;
        this.values = new ArrayList<>(Collections.nCopies(count, null));
    }

    @Override
    boolean runWith(Object[] arguments) throws SQLException {
        if (arguments.length > 0) {
            throw new SQLException("a prepared statement has its text already; execute it without arguments", "HY010");
        }
        if (given.cardinality() < values.size()) {
            throw new SQLException("parameter " + (given.nextClearBit(0) + 1) + " has no value; set it first", "07001");
        }
        return run(sql, new ArrayList<>(values));
    }

    /** Plans the query, with NULL for the values that were never set. */
    public @Nullable ResultSetMetaData getMetaData() throws SQLException {
        return SqlSession.isQuery(sql)
                ? connection.withSql(session -> {
                    Table table = session.query(sql, values);
                    return new JdbcResultSetMetaData(labelled(table.schema(), table)).proxy;
                })
                : null;
    }

    public ParameterMetaData getParameterMetaData() {
        return new Parameters().proxy;
    }

    public void clearParameters() {
        given.clear();
    }

    @Override
    @Nullable
    Object otherwise(Method method, Object[] arguments) throws SQLException {
        if (!method.getName().startsWith("set") || arguments.length < 2) {
            return super.otherwise(method, arguments);
        }
        int index = indexOf("parameter", (Integer) arguments[0], values.size());
        Object detail = arguments.length > 2 ? arguments[2] : null;
        Object value = method.getName().equals("setNull")
                ? null
                : JdbcValues.parameter(arguments[1], JdbcValues.zoneOf(detail));
        if (arguments[1] instanceof Timestamp time && value instanceof LocalDateTime local) {
            value = unambiguous(local, time.toInstant(), JdbcValues.zoneOf(detail));
        }
        values.set(index, method.getName().equals("setObject") && detail != null ? cast(value, detail) : value);
        given.set(index);
        return null;
    }

    /**
     * A Timestamp may be compared with a column that has a time zone or with one that has none. If the connection would take its local time
     * for another instant, it becomes a text with an offset, which is right for both.
     */
    private Object unambiguous(LocalDateTime local, Instant instant, ZoneId zone) throws SQLException {
        ZoneOffset offset = zone.getRules().getOffset(instant);
        return local.atZone(connection.withSql(SqlSession::timeZone))
                        .withLaterOffsetAtOverlap()
                        .getOffset()
                        .equals(offset)
                ? local
                : DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(local.atOffset(offset));
    }

    /** A decimal keeps its own precision, and a value that already has the type keeps its nanoseconds. */
    private static @Nullable Object cast(@Nullable Object value, Object target) {
        int code = target instanceof SQLType type ? type.getVendorTypeNumber() : (Integer) target;
        if (value == null || (code == Types.TIMESTAMP && value instanceof LocalDateTime)) {
            return value;
        }
        if (code == Types.DECIMAL || code == Types.NUMERIC) {
            return new BigDecimal(value.toString());
        }
        return JdbcType.ALL.stream()
                .filter(type -> type.code() == code && code != Types.OTHER)
                .findFirst()
                .<Object>map(type -> Exprs.expr(Sql.cast("{0}", type.name()), value))
                .orElse(value);
    }
}
