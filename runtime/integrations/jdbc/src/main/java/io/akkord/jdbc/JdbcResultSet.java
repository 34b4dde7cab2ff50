package io.akkord.jdbc;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.value.Names;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.sql.DataTruncation;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.time.DateTimeException;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Every getter, by number or by label, converts the value to the type that the method returns. */
final class JdbcResultSet extends JdbcObject<ResultSet> {
    private static final Set<Class<?>> WHOLE = Set.of(byte.class, short.class, int.class, long.class);

    private final List<Column> columns;
    private final Map<String, Integer> numbers = new HashMap<>();
    private final Cursor cursor;
    private final JdbcValues values;
    private final @Nullable JdbcStatement statement;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final ResultSetMetaData metaData;
    private boolean wasNull;
    private @Nullable SQLWarning warning;

    /** @param labelled are the columns as the metadata shows them; a repeated label finds its first column */
    JdbcResultSet(
            List<Column> columns,
            List<Column> labelled,
            Cursor cursor,
            JdbcValues values,
            @Nullable JdbcStatement statement) {
        super(ResultSet.class);
        this.columns = columns;
        this.cursor = cursor;
        this.values = values;
        this.statement = statement;
        this.metaData = new JdbcResultSetMetaData(labelled).proxy;
    }

    /** A result that no statement has made. */
    static ResultSet of(List<Column> columns, Stream<List<?>> rows) {
        return new JdbcResultSet(
                        columns, columns, new Cursor(rows, new Cancellation(0)), new JdbcValues(ZoneOffset.UTC), null)
                .proxy;
    }

    public boolean next() throws SQLException {
        clearWarnings();
        return cursor.next();
    }

    public void clearWarnings() {
        warning = null;
    }

    public int findColumn(String label) {
        return numbers.computeIfAbsent(label, any -> 1 + Names.require(label, Names.of(columns), "the result"));
    }

    @Override
    @Nullable
    Object otherwise(Method method, Object[] arguments) throws SQLException {
        if (arguments.length > 0 && method.getName().startsWith("get")) {
            return get(method.getReturnType(), arguments[0], arguments.length > 1 ? arguments[1] : null);
        }
        return switch (method.getName()) {
            case "wasNull" -> wasNull;
            case "getMetaData" -> metaData;
            case "getStatement" -> statement == null ? null : statement.proxy;
            case "getRow" -> cursor.isOnRow() ? Math.toIntExact(cursor.count()) : 0;
            case "isBeforeFirst" -> cursor.count() == 0 && cursor.hasNext();
            case "isFirst" -> cursor.isOnRow() && cursor.count() == 1;
            case "isLast" -> cursor.isOnRow() && !cursor.hasNext();
            case "isAfterLast" -> !cursor.isOnRow() && cursor.count() > 0;
            case "getType" -> ResultSet.TYPE_FORWARD_ONLY;
            case "getConcurrency" -> ResultSet.CONCUR_READ_ONLY;
            case "getHoldability" -> ResultSet.HOLD_CURSORS_OVER_COMMIT;
            case "getFetchDirection" -> ResultSet.FETCH_FORWARD;
            case "getFetchSize" -> 0;
            case "rowUpdated", "rowInserted", "rowDeleted" -> false;
            case "getWarnings" -> warning;
            case "setFetchSize", "setFetchDirection" -> null;
            default -> super.otherwise(method, arguments);
        };
    }

    /** @param detail the class of {@code getObject}, or a calendar */
    private @Nullable Object get(Class<?> returned, Object column, @Nullable Object detail) throws SQLException {
        int index = indexOf(
                "column", column instanceof String label ? findColumn(label) : (Integer) column, columns.size());
        Object value = cursor.row().get(index);
        wasNull = value == null;
        if (value != null && WHOLE.contains(returned)) {
            value = withoutFraction(value, index);
        }
        try {
            return values.convert(value, columns.get(index), detail instanceof Class<?> type ? type : returned, detail);
        } catch (TableException | IllegalArgumentException | DateTimeException unfit) {
            throw new SQLDataException(
                    "column " + Sql.name(columns.get(index).name()) + ": " + unfit.getMessage(), "22018", unfit);
        }
    }

    /** JDBC lets a getter cut a number if the result set reports that in a warning. */
    private Object withoutFraction(Object value, int index) {
        Optional<BigDecimal> whole = JdbcValues.truncated(value);
        if (whole.isEmpty()) {
            return value;
        }
        SQLWarning truncation = new DataTruncation(index + 1, false, true, -1, -1);
        if (warning == null) {
            warning = truncation;
        } else {
            warning.setNextWarning(truncation);
        }
        return whole.get();
    }

    @Override
    public boolean isClosed() {
        return closed.get();
    }

    /** Returns whether it was open. */
    boolean release() {
        boolean wasOpen = !closed.getAndSet(true);
        if (wasOpen) {
            cursor.close();
        }
        return wasOpen;
    }

    public void close() {
        if (release() && statement != null) {
            statement.resultWasClosed();
        }
    }
}
