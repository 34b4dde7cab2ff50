package io.akkord.table.internal.engine;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.memory.DiskReserve;
import io.akkord.api.internal.memory.MemoryBudget;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.duckdb.DuckDBConnection;
import org.duckdb.DuckDBDriver;

/**
 * An instance of DuckDB whose settings are locked. Its only own thread does I/O. Each statement computes in one thread, and
 * so always in the same order.
 */
final class Engine implements AutoCloseable {
    /** Without a thread for I/O, a recursion that scans Parquet waits forever. */
    private static final String URL = "jdbc:duckdb:;threads=1;async_threads=1"
            + ";autoinstall_known_extensions=false;autoload_known_extensions=false;allow_community_extensions=false";

    /**
     * The setup that leaves only those optimizers that are right whatever rows the tables have, since a planner is shown none. The
     * others have their turn in each task. The depth limit is DuckDB's default, with room for the planner's own subqueries.
     */
    static final String PLANNING = """
        SET GLOBAL max_expression_depth = 1020;
        SET VARIABLE unwanted = (SELECT string_agg(name) FROM duckdb_optimizers() WHERE name NOT IN (
          'expression_rewriter', 'filter_pullup', 'filter_pushdown', 'cte_inlining', 'cte_filter_pusher', 'deliminator', 'join_order',
          'outer_join_simplification', 'unused_columns', 'duplicate_groups', 'common_aggregate'));
                    -- The plan of a wider PIVOT would search a list of all values for each cell.
            SET GLOBAL pivot_filter_threshold = 100000;
            SET GLOBAL disabled_optimizers = getvariable('unwanted')""";

    private final DuckDBConnection first;
    private final Set<String> registered = new HashSet<>();
    private final Answers answers = new Answers();
    private final EngineMemory memory;
    private final EngineDisk disk;
    private final String version;
    private volatile boolean isSuspect;

    private Engine(DuckDBConnection first, Path temporary, MemoryBudget budget, DiskReserve reserve)
            throws SQLException {
        this.memory = new EngineMemory(first, budget);
        this.version = versionOf(first);
        this.first = first;
        this.disk = new EngineDisk(first, temporary, reserve);
    }

    /** @param setup statements that run before it is locked; it reaches no file but where they allow it */
    static Engine start(WorkerEnvironment environment, MemoryBudget budget, String setup) throws SQLException {
        Path temporary = environment.scratch().resolve("engine-" + UUID.randomUUID());
        NativeLibrary.load(environment.scratch());
        Engine engine = open(temporary, budget, environment.shared(DiskReserve.class, () -> DiskReserve.NONE));
        try {
            engine.execute(
                    "SET home_directory = " + Sql.text(temporary),
                    "SET secret_directory = " + Sql.text(temporary),
                    "SET allow_persistent_secrets = false",
                    "SET temp_directory = " + Sql.text(temporary),
                    "SET memory_limit = '" + environment.workingMemory() + "B'",
                    "SET enable_external_file_cache = false",
                    // For database files: shredding would sort the keys of a variant, and a sync is of no use in
                    // scratch.
                    "SET variant_minimum_shredding_size = -1",
                    "SET fsync_mode = 'none'",
                    "SET GLOBAL TimeZone = 'UTC'",
                    "SET GLOBAL Calendar = 'gregorian'",
                    "SET allowed_configs = ['TimeZone', 'max_temp_directory_size']",
                    // A task wraps further subqueries around what the planner has accepted.
                    "SET GLOBAL max_expression_depth = 1200",
                    setup,
                    "SET enable_external_access = false",
                    "SET lock_configuration = true");
            return engine;
        } catch (SQLException e) {
            engine.close();
            throw e;
        }
    }

    private static Engine open(Path temporary, MemoryBudget budget, DiskReserve reserve) throws SQLException {
        try {
            // Not by the driver manager, which would load every other driver too.
            return DeepStack.call(
                    ThreadActivity.IO_THREAD,
                    () -> new Engine(
                            new DuckDBDriver().connect(URL, new Properties()).unwrap(DuckDBConnection.class),
                            temporary,
                            budget,
                            reserve));
        } catch (IOException e) {
            throw new SQLException(e);
        }
    }

    /** The setup that allows the scratch folder, and the local ones of {@code akkord.files.allow}. */
    static String allowingFiles(WorkerEnvironment environment) {
        List<String> folders = new ArrayList<>(List.of(environment.scratch().toString()));
        for (String allowed : environment.allowedFiles()) {
            if (allowed.equals("*")) {
                Stream.of(File.listRoots()).map(File::getPath).forEach(folders::add);
            } else if (new File(allowed).isAbsolute()) {
                folders.add(allowed);
            }
        }
        return "SET allowed_directories = [" + Sql.list(folders, Sql::text) + "]";
    }

    private static String versionOf(DuckDBConnection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT version()")) {
            row.next();
            return row.getString(1);
        }
    }

    EngineMemory memory() {
        return memory;
    }

    EngineDisk disk() {
        return disk;
    }

    Answers answers() {
        return answers;
    }

    String version() {
        return version;
    }

    /** Notes that a statement has failed, so that {@link #isUsable} tries one. */
    void suspect() {
        isSuspect = true;
    }

    private void execute(String... statements) throws SQLException {
        try (Statement statement = first.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    /** After a fatal error DuckDB refuses every statement. For one thread at a time. */
    boolean isUsable() {
        try {
            if (isSuspect) {
                isSuspect = false;
                execute("SELECT 1");
            }
            return !first.isClosed();
        } catch (SQLException e) {
            return EngineErrors.isOutOfMemory(e);
        }
    }

    synchronized void once(String name, Workspace.Registration registration) throws SQLException {
        if (!registered.contains(name)) {
            registration.run();
            registered.add(name);
        }
    }

    /** The time zone is the one setting that is not locked, so no connection relies on its global value. */
    DuckDBConnection connect() throws SQLException {
        DuckDBConnection connection = first.duplicate();
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET SESSION TimeZone = 'UTC'");
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    /** It ends with the last of its connections. */
    @Override
    public void close() throws SQLException {
        first.close();
        memory.released();
    }
}
