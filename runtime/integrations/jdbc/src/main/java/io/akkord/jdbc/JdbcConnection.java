package io.akkord.jdbc;

import io.akkord.api.GraphFilter;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.table.Tables;
import io.akkord.table.internal.statement.InformationSchema;
import io.akkord.table.internal.statement.SqlSession;
import io.akkord.table.internal.statement.StatementResult;
import java.io.IOException;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A connection has its own views, tables, macros and time zone. */
final class JdbcConnection extends JdbcObject<Connection> {
    final ConnectionUrl url;
    final Warnings warnings = new Warnings();
    final Set<JdbcStatement> statements = ConcurrentHashMap.newKeySet();

    private final SharedSession shared;
    private final Session session;
    private final SqlSession sql;
    private final Transactions transactions;
    private final ReentrantLock sqlLock = new ReentrantLock();
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile boolean autoCommit = true;

    private JdbcConnection(ConnectionUrl url) {
        super(Connection.class);
        this.url = url;
        this.shared = SharedSession.of(url.session());
        this.session = shared.acquire();
        this.sql = new SqlSession(Tables.in(session).onGuess(Warnings::report));
        this.transactions = new Transactions(sql);
    }

    static Connection open(ConnectionUrl url) throws SQLException, IOException {
        List<String> script = url.initStatements();
        JdbcConnection connection = new JdbcConnection(url);
        try {
            connection.sql.setTimeZone(url.timeZone());
            JdbcStatement init = new JdbcStatement(connection, Statement.class, connection.warnings);
            // A file that is missing today must not lock the user out of all other views.
            connection.sql.checkDefinitions(false);
            for (String statement : script) {
                init.run(statement, List.of());
            }
            connection.sql.checkDefinitions(true);
            init.close();
            connection.commit();
            return connection.proxy;
        } catch (SQLException | RuntimeException refused) {
            connection.close();
            throw refused;
        }
    }

    private interface Change {
        void run() throws SQLException;
    }

    StatementResult execute(String statement, List<@Nullable Object> values) throws SQLException {
        return withSql(any -> {
            StatementResult result = sql.execute(statement, values);
            if (result instanceof StatementResult.Done) {
                transactions.noteDefinition();
            }
            return result;
        });
    }

    /** A thread that was interrupted must still be able to end its transaction. */
    private void locked(Change change) throws SQLException {
        sqlLock.lock();
        try (DriverLoader loader = new DriverLoader()) {
            change.run();
        } finally {
            sqlLock.unlock();
        }
    }

    /** Statements of several threads take turns here, and compute their rows side by side. */
    <R> R withSql(Function<SqlSession, R> work) throws SQLException {
        try (DriverLoader loader = new DriverLoader()) {
            sqlLock.lockInterruptibly();
            try {
                return work.apply(sql);
            } finally {
                sqlLock.unlock();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted while waiting for another statement of the connection", "HY008", e);
        }
    }

    public Statement createStatement() {
        return new JdbcStatement(this, Statement.class, new Warnings()).proxy;
    }

    public Statement createStatement(int type, int concurrency) {
        warnUnlessForwardOnly(type, concurrency);
        return createStatement();
    }

    public Statement createStatement(int type, int concurrency, int holdability) {
        return createStatement(type, concurrency);
    }

    public PreparedStatement prepareStatement(String text) throws SQLException {
        return (PreparedStatement) new JdbcPreparedStatement(this, JdbcSyntax.translate(text)).proxy;
    }

    public PreparedStatement prepareStatement(String text, int generatedKeys) throws SQLException {
        return prepareStatement(text);
    }

    public PreparedStatement prepareStatement(String text, int type, int concurrency) throws SQLException {
        warnUnlessForwardOnly(type, concurrency);
        return prepareStatement(text);
    }

    public PreparedStatement prepareStatement(String text, int type, int concurrency, int holdability)
            throws SQLException {
        return prepareStatement(text, type, concurrency);
    }

    private void warnUnlessForwardOnly(int type, int concurrency) {
        if (type != ResultSet.TYPE_FORWARD_ONLY || concurrency != ResultSet.CONCUR_READ_ONLY) {
            warnings.add("results are forward-only and read-only");
        }
    }

    public String nativeSQL(String text) throws SQLException {
        return JdbcSyntax.translate(text);
    }

    public java.sql.Array createArrayOf(String type, Object[] elements) {
        return new JdbcArray(type, Arrays.asList(elements.clone())).proxy;
    }

    public DatabaseMetaData getMetaData() {
        return new JdbcDatabaseMetaData(this).proxy;
    }

    public void setAutoCommit(boolean value) throws SQLException {
        locked(() -> transactions.setAutoCommit(value));
        autoCommit = value;
    }

    public void commit() throws SQLException {
        locked(transactions::commit);
    }

    public void rollback() throws SQLException {
        locked(transactions::rollback);
    }

    public void beginRequest() throws SQLException {
        locked(transactions::beginRequest);
    }

    public void endRequest() throws SQLException {
        locked(transactions::endRequest);
    }

    public void clearWarnings() {
        warnings.clear();
    }

    /** Asks a coordinator, which runs no graph for that. */
    public boolean isValid(int seconds) throws SQLException {
        Duration limit = Duration.ofSeconds(JdbcStatement.notNegative(seconds) == 0 ? Integer.MAX_VALUE : seconds);
        if (isClosed() || url.session().coordinators().isEmpty()) {
            return !isClosed();
        }
        CompletableFuture<?> answer =
                session.graphs(GraphFilter.ALL.withPrefix("jdbc-is-valid")).toCompletableFuture();
        return Results.awaitAny(List.of(answer), limit) && !answer.isCompletedExceptionally();
    }

    @Override
    @Nullable
    Object otherwise(Method method, Object[] arguments) throws SQLException {
        return switch (method.getName()) {
            case "getAutoCommit" -> autoCommit;
            case "getWarnings" -> warnings.chain();
            case "isReadOnly" -> true;
            case "getTransactionIsolation" -> Connection.TRANSACTION_NONE;
            case "getHoldability" -> ResultSet.HOLD_CURSORS_OVER_COMMIT;
            case "getTypeMap" -> new HashMap<String, Class<?>>();
            case "getClientInfo" -> arguments.length == 0 ? new Properties() : null;
            case "getCatalog" -> InformationSchema.CATALOG;
            case "getSchema" -> InformationSchema.SCHEMA;
            case "setCatalog", "setSchema", "setClientInfo", "setHoldability", "setReadOnly" -> null;
            case "setTransactionIsolation" -> null;
            default -> super.otherwise(method, arguments);
        };
    }

    @Override
    public boolean isClosed() {
        return closed.get();
    }

    public void abort(Executor executor) {
        if (!closed.getAndSet(true)) {
            executor.execute(this::release);
        }
    }

    public void close() {
        abort(Runnable::run);
    }

    private void release() {
        try (DriverLoader loader = new DriverLoader();
                sql) {
            statements.forEach(JdbcStatement::close);
        } finally {
            shared.release();
        }
    }
}
