package io.akkord.table.internal.engine;

import io.akkord.api.internal.EngineOwner;
import io.akkord.api.internal.RowCount;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.memory.DiskReserve;
import io.akkord.api.internal.scratch.ScratchFolder;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/** What one task has of the engine: a connection, with temporary views, tables and variables of its own, and temporary files. */
public final class Workspace implements AutoCloseable {
    /** Makes a value of the present row. */
    public interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    /** Changes the instance for all its workspaces. */
    public interface Registration {
        void run() throws SQLException;
    }

    /** Asks the engine for texts. */
    public interface Question<E extends Exception> {
        List<String> ask() throws E;
    }

    private static final String THROWN_INSIDE = "Java code has failed inside the statement";

    private static final Duration STALL_LIMIT = Duration.ofMinutes(1);

    private final WorkerEnvironment environment = WorkerEnvironment.current();
    private final boolean hasFiles;
    private final Engine engine;
    private final Engines engines = Engines.of(EngineOwner.of(environment));
    private final Duration stallLimit;
    private final DuckDBConnection connection;
    private final List<Path> files = new ArrayList<>();
    private final List<String> databases = new ArrayList<>();
    private final List<Closeable> checks = new ArrayList<>();

    /** The statements that have given the connection its variables, macros and settings, with their parameters. */
    private final List<String> state = new ArrayList<>();

    private @Nullable TableException thrownInside;
    private @Nullable Execution latest;
    private long spilled;
    private long filesBytes;
    private long produced = RowCount.NONE;

    Workspace(String setup, boolean hasFiles, Duration stallLimit) throws SQLException {
        this.engine = engines.get(setup);
        this.hasFiles = hasFiles;
        this.connection = engine.connect();
        this.stallLimit = stallLimit;
    }

    /** In the worker's instance. */
    public static Workspace open() throws SQLException {
        return new Workspace(Engine.allowingFiles(EngineOwner.of(WorkerEnvironment.current())), true, STALL_LIMIT);
    }

    /** In an instance that reaches no file, and draws no conclusions from rows. */
    public static Workspace forPlanning() throws SQLException {
        return new Workspace(Engine.PLANNING, false, STALL_LIMIT);
    }

    /** For a function that the engine calls: runs the user's code in the thread of the task, which has its context. */
    public static void inTaskThread(Runnable function) {
        Execution.callBack(function);
    }

    /** Returns the version of DuckDB. */
    public String version() {
        return engine.version();
    }

    /** For appenders and functions; statements go through {@link #execute} and {@link #query}. */
    public DuckDBConnection connection() {
        return connection;
    }

    /** A name that no file has; the engine may use it, and what has it goes with this workspace. */
    public synchronized Path newFile(String ending) throws IOException {
        Path file = environment.scratch().resolve(UUID.randomUUID() + ending);
        files.add(file);
        return file;
    }

    /** Returns a quoted name under which a database may be attached. It is detached with this workspace at the latest. */
    String newDatabaseName() {
        String name = Sql.name(UUID.randomUUID().toString());
        databases.add(name);
        return name;
    }

    /** Counts rows that a {@link Sink} has taken, and returns their number. */
    public long produced(long rows) {
        produced = Math.max(0, produced) + rows;
        return rows;
    }

    /** Returns the rows that were counted since the last call, or {@link RowCount#NONE}. */
    public long takeProduced() {
        long rows = produced;
        produced = RowCount.NONE;
        return rows;
    }

    /** Has a check run last of all; what it throws fails the task. */
    public synchronized void onClose(Closeable check) {
        checks.add(check);
    }

    /** Runs it unless this instance has had a registration of that name. */
    public void onceInEngine(String name, Registration registration) throws SQLException {
        engine.once(name, registration);
    }

    /** For code that the engine calls, of whose exceptions it keeps only the text: a statement that fails by this one throws it as it is. */
    public TableException causeOfFailure(TableException thrown) {
        thrownInside = thrown;
        return new TableException(THROWN_INSIDE);
    }

    /** Runs one statement, and says how many rows it wrote. An interrupt stops it, and stays set. */
    public long execute(String sql, @Nullable Object... parameters) throws SQLException {
        state.add(sql);
        state.add(Arrays.deepToString(parameters));
        try (Statement statement = run(sql, parameters)) {
            return statement.getLargeUpdateCount();
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    public <T> List<T> query(String sql, RowReader<T> reader, @Nullable Object... parameters) throws SQLException {
        try (Statement statement = run(sql, parameters);
                ResultSet rows = statement.getResultSet()) {
            if (rows == null) {
                throw new SQLException("the statement is not a query");
            }
            List<T> all = new ArrayList<>();
            while (rows.next()) {
                all.add(reader.read(rows));
            }
            return all;
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    /** The first value of the first row. */
    public String text(String sql, @Nullable Object... parameters) throws SQLException {
        return query(sql, row -> row.getString(1), parameters).getFirst();
    }

    /** The columns of a query, which is not run. */
    public List<Column> describe(String select) throws SQLException {
        return List.copyOf(query("DESCRIBE " + select, row -> new Column(row.getString(1), row.getString(2))));
    }

    /**
     * Asks unless the answer is in the worker's cache. It may depend only on the key and on the statements that this
     * workspace has {@linkplain #execute executed}, not on files, time or chance.
     */
    public <E extends Exception> List<String> cached(String key, Question<E> question) throws E {
        List<String> whole = new ArrayList<>(state);
        whole.add(key);
        return engine.answers().get(whole, question);
    }

    /** About how many bytes the engine has moved to disk meanwhile. Of tasks that run side by side, any one counts each byte. */
    public long spilledBytes() {
        spilled += engine.disk().newlySpilled();
        return spilled;
    }

    private SQLException failure(SQLException error) {
        engine.suspect();
        if (thrownInside != null && String.valueOf(error.getMessage()).contains(THROWN_INSIDE)) {
            throw thrownInside;
        }
        if (EngineErrors.isDiskFull(error) && spilledBytes() >= DiskReserve.SMALL_BYTES) {
            // DuckDB calls this a lack of memory, after which the task would take all slots and run again.
            throw diskFull();
        }
        return EngineErrors.readable(error, environment, hasFiles);
    }

    private Statement run(String sql, @Nullable Object[] parameters) throws SQLException {
        if (Thread.currentThread().isInterrupted() || (latest != null && !latest.hasEnded())) {
            throw new SQLException(EngineErrors.INTERRUPTED);
        }
        if (hasFiles) {
            engine.disk().adjustLimit();
        }
        latest = Execution.start(connection, sql, parameters);
        return latest.await(stallLimit, () -> {
            spilled += engine.disk().newlySpilled();
            engine.memory().check();
            engine.disk().adjustLimit();
            requireRoomForFiles();
            return !engines.isClosed();
        });
    }

    private synchronized void requireRoomForFiles() {
        long written =
                files.stream().map(Path::toFile).mapToLong(EngineDisk::sizeOf).sum();
        if (written > filesBytes && DiskReserve.current().room(written) < 0) {
            throw diskFull();
        }
        filesBytes = written;
    }

    private static TableException diskFull() {
        IOException refusal = DiskReserve.current().refusal();
        return new TableException(String.valueOf(refusal.getMessage()), refusal);
    }

    @Override
    public void close() throws SQLException, IOException {
        environment.spilled(spilledBytes());
        if (latest == null || latest.hasEnded()) {
            release();
        } else {
            latest.closeWhenEnded(this::release);
        }
        for (Closeable check : checks) {
            check.close();
        }
    }

    private void release() throws SQLException {
        try (connection) {
            for (String database : databases) {
                try (Statement statement = connection.createStatement()) {
                    statement.execute("DETACH DATABASE IF EXISTS " + database);
                }
            }
        } finally {
            files.forEach(ScratchFolder::delete);
            engine.memory().released();
        }
    }
}
