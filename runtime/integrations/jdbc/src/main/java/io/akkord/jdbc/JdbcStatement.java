package io.akkord.jdbc;

import io.akkord.table.Row;
import io.akkord.table.Table;
import io.akkord.table.internal.TableAccess;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.source.sql.SqlScript;
import io.akkord.table.internal.statement.SqlSession;
import io.akkord.table.internal.statement.StatementResult;
import io.akkord.table.internal.value.Names;
import io.akkord.table.schema.Column;
import java.lang.reflect.Method;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs one statement at a time. A query returns when the workers have stored its rows, which are then fetched in slices. */
class JdbcStatement extends JdbcObject<Statement> {
    final JdbcConnection connection;

    private final Warnings warnings;
    private volatile Cancellation cancellation = new Cancellation(0);
    private volatile @Nullable JdbcResultSet result;
    private volatile boolean closed;
    private boolean closesOnCompletion;
    private int updateCount = -1;
    private long maxRows;
    private int timeoutSeconds;

    JdbcStatement(JdbcConnection connection, Class<? extends Statement> api, Warnings warnings) {
        super(api);
        this.connection = connection;
        this.warnings = warnings;
        connection.statements.add(this);
    }

    static long notNegative(long limit) throws SQLException {
        if (limit < 0) {
            throw new SQLException("the limit is " + limit + "; it must be positive, or 0 for no limit", "HY024");
        }
        return limit;
    }

    /** Runs what a method such as {@code executeQuery} was given, and returns whether it has rows. */
    boolean runWith(Object[] arguments) throws SQLException {
        String sql = JdbcSyntax.translate((String) arguments[0]);
        if (!SqlScript.placeholders(sql).isEmpty()) {
            throw new SQLException("the statement has a ? for a value; use a PreparedStatement", "07001");
        }
        return run(sql, List.of());
    }

    final boolean run(String sql, List<@Nullable Object> values) throws SQLException {
        getMoreResults();
        cancellation = new Cancellation(timeoutSeconds);
        if (isClosed()) {
            cancel();
        }
        return cancellation.run(() -> warnings.collectDuring(() -> {
            result = resultOf(connection.execute(sql, values));
            updateCount = result == null ? 0 : -1;
            return result != null;
        }));
    }

    private @Nullable JdbcResultSet resultOf(StatementResult answer) throws SQLException {
        if (answer instanceof StatementResult.ToWrite || answer instanceof StatementResult.ToCommit) {
            throw new SQLException("the connection is read-only; write files and tables with akkord sql", "25006");
        }
        JdbcValues values = new JdbcValues(connection.withSql(SqlSession::timeZone));
        if (answer instanceof StatementResult.OfRows query) {
            Table table = maxRows == 0 ? query.table() : query.table().limit(maxRows);
            Stream<List<?>> rows = table.stream().map(Row::values);
            try {
                List<Column> columns = table.schema();
                return new JdbcResultSet(
                        columns, labelled(columns, query.table()), new Cursor(rows, cancellation), values, this);
            } catch (RuntimeException e) {
                rows.close();
                throw e;
            }
        }
        if (answer instanceof StatementResult.OfPlan plan) {
            Stream<List<?>> lines = plan.text()
                    .lines()
                    .limit(maxRows == 0 ? Long.MAX_VALUE : maxRows)
                    .map(List::of);
            List<Column> columns = List.of(new Column("plan", "VARCHAR"));
            return new JdbcResultSet(columns, columns, new Cursor(lines, cancellation), values, this);
        }
        return null;
    }

    /** Returns the columns with the labels that their query gave them, which may repeat. */
    static List<Column> labelled(List<Column> columns, Table query) {
        List<String> labels = TableAccess.INSTANCE.resultLabelsOf(query, Names.of(columns));
        return IntStream.range(0, columns.size())
                .mapToObj(i -> new Column(labels.get(i), columns.get(i).type()))
                .toList();
    }

    private @Nullable Object execute(Class<?> expected, Object[] arguments) throws SQLException {
        warnings.clear();
        boolean hasRows = runWith(arguments);
        if (expected == boolean.class) {
            return hasRows;
        }
        if (hasRows != (expected == ResultSet.class)) {
            throw new SQLException(
                    "the statement has run, but returns " + (hasRows ? "rows" : "no rows") + "; use execute", "07005");
        }
        return hasRows ? getResultSet() : expected == long.class ? (Object) 0L : (Object) 0;
    }

    public @Nullable ResultSet getResultSet() {
        return Optional.ofNullable(result).map(rows -> rows.proxy).orElse(null);
    }

    public boolean getMoreResults() {
        JdbcResultSet former = result;
        result = null;
        updateCount = -1;
        Optional.ofNullable(former).ifPresent(JdbcResultSet::release);
        return false;
    }

    public boolean getMoreResults(int current) throws SQLException {
        if (current == Statement.KEEP_CURRENT_RESULT) {
            throw unsupported("several open results of a statement");
        }
        return getMoreResults();
    }

    public void setMaxRows(int rows) throws SQLException {
        setLargeMaxRows(rows);
    }

    public void setLargeMaxRows(long rows) throws SQLException {
        maxRows = notNegative(rows);
    }

    public void setQueryTimeout(int seconds) throws SQLException {
        timeoutSeconds = (int) notNegative(seconds);
    }

    public void cancel() {
        cancellation.cancel();
    }

    public void clearWarnings() {
        warnings.clear();
    }

    public void closeOnCompletion() {
        closesOnCompletion = true;
    }

    final void resultWasClosed() {
        if (closesOnCompletion) {
            close();
        }
    }

    @Override
    @Nullable
    Object otherwise(Method method, Object[] arguments) throws SQLException {
        return switch (method.getName()) {
            case "execute", "executeQuery", "executeUpdate", "executeLargeUpdate" ->
                execute(method.getReturnType(), arguments);
            case "getConnection" -> connection.proxy;
            case "getWarnings" -> warnings.chain();
            case "getUpdateCount" -> updateCount;
            case "getLargeUpdateCount" -> (long) updateCount;
            case "getMaxRows" -> (int) Math.min(maxRows, Integer.MAX_VALUE);
            case "getLargeMaxRows" -> maxRows;
            case "getQueryTimeout" -> timeoutSeconds;
            case "isCloseOnCompletion" -> closesOnCompletion;
            case "getResultSetType" -> ResultSet.TYPE_FORWARD_ONLY;
            case "getResultSetConcurrency" -> ResultSet.CONCUR_READ_ONLY;
            case "getResultSetHoldability" -> ResultSet.HOLD_CURSORS_OVER_COMMIT;
            case "getFetchDirection" -> ResultSet.FETCH_FORWARD;
            case "getFetchSize", "getMaxFieldSize" -> 0;
            case "isPoolable" -> false;
            case "enquoteLiteral", "enquoteNCharLiteral" -> Sql.text(arguments[0]);
            case "isSimpleIdentifier" -> isSimple((String) arguments[0]);
            case "enquoteIdentifier" -> enquoted((String) arguments[0], (Boolean) arguments[1]);
            case "setFetchSize",
                    "setFetchDirection",
                    "setMaxFieldSize",
                    "setPoolable",
                    "setEscapeProcessing",
                    "clearBatch" -> null;
            default -> super.otherwise(method, arguments);
        };
    }

    private static boolean isSimple(String name) {
        return name.matches("\\p{Alpha}\\w{0,127}");
    }

    private static String enquoted(String name, boolean always) {
        boolean isQuoted = name.matches("\"([^\"]|\"\")+\"");
        return isQuoted || (isSimple(name) && !always) ? name : Sql.name(name);
    }

    @Override
    public boolean isClosed() {
        return closed || connection.isClosed();
    }

    public void close() {
        closed = true;
        cancellation.cancelAndWait();
        connection.statements.remove(this);
        getMoreResults();
    }
}
