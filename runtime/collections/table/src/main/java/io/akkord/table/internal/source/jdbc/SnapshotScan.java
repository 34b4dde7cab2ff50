package io.akkord.table.internal.source.jdbc;

import io.akkord.api.Parts;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.database.Dialect;
import io.akkord.database.Statements;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads all ranges of a query as they were at one moment. A snapshot ends with its transaction, so one task does that.
 * PostgreSQL lets further connections share the snapshot, and each takes the next range that is left.
 */
public final class SnapshotScan {
    private static final String REPEATABLE = "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ";

    private final JdbcScan scan;
    private final List<String> queries;
    private final Queue<Integer> left = new ConcurrentLinkedQueue<>();
    private final NavigableMap<Integer, Partition> read = new ConcurrentSkipListMap<>();

    private SnapshotScan(JdbcScan scan, List<String> queries) {
        this.scan = scan;
        this.queries = queries;
        IntStream.range(0, queries.size()).forEach(left::add);
    }

    /** Returns a part for each query. */
    public static Parts<Partition> read(JdbcScan scan, List<String> queries) throws Exception {
        return new SnapshotScan(scan, queries).readAll();
    }

    private Parts<Partition> readAll() throws Exception {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            try {
                for (Future<?> helper : scan.database().read(connection -> lead(connection, threads))) {
                    helper.get();
                }
            } catch (ExecutionException failed) {
                throw failed.getCause() instanceof Exception cause ? cause : failed;
            } finally {
                left.clear();
                threads.shutdownNow();
            }
        }
        return Parts.of(List.copyOf(read.values()));
    }

    /** It waits for no helper, because a pooler may have no second connection before this one ends. */
    private List<Future<Boolean>> lead(Connection connection, ExecutorService threads)
            throws SQLException, IOException {
        List<Future<Boolean>> helpers = List.of();
        if (Dialect.of(connection) == Dialect.POSTGRESQL) {
            String snapshot = export(connection);
            WorkerEnvironment worker = WorkerEnvironment.current();
            ScopedValue.Carrier bound = worker.bind(WorkerEnvironment.holds());
            helpers = Stream.generate(() -> threads.submit(() -> bound.call(() -> help(snapshot))))
                    .limit(Math.min(queries.size(), worker.slots()) - 1)
                    .toList();
        } else if (connection.getMetaData().supportsTransactionIsolationLevel(Connection.TRANSACTION_REPEATABLE_READ)) {
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        } else {
            connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
        }
        readRemaining(connection);
        return helpers;
    }

    private static String export(Connection connection) throws SQLException {
        Statements.execute(connection, REPEATABLE);
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT pg_export_snapshot()")) {
            row.next();
            return row.getString(1);
        }
    }

    /** Returns false if it gets no connection, or the snapshot has ended. The others then read its share. */
    private boolean help(String snapshot) throws IOException {
        AtomicBoolean hasJoined = new AtomicBoolean();
        try {
            return scan.database().read(connection -> {
                Statements.execute(connection, REPEATABLE);
                Statements.execute(connection, "SET TRANSACTION SNAPSHOT " + Sql.text(snapshot));
                hasJoined.set(true);
                readRemaining(connection);
                return true;
            });
        } catch (TableException failure) {
            if (hasJoined.get()) {
                left.clear();
                throw failure;
            }
            return false;
        }
    }

    private void readRemaining(Connection connection) throws SQLException, IOException {
        for (Integer range = left.poll(); range != null; range = left.poll()) {
            read.put(range, scan.read(connection, queries.get(range)));
        }
    }
}
