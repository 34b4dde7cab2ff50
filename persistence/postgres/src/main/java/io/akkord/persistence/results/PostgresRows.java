package io.akkord.persistence.results;

import akka.actor.ClassicActorSystemProvider;
import io.akkord.core.graph.FormatVersion;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.execution.rows.FileRows;
import io.akkord.execution.rows.RowFolders;
import io.akkord.execution.rows.StoreDatabase;
import io.akkord.persistence.postgres.IndexTables;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresDatabase;
import io.akkord.persistence.store.JournalUnavailableException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The table {@code stored_file}. A cluster uses it as soon as it has any row, whatever the settings of a node say, so a store that is
 * configured later hides no result. A coordinator without a configured store writes the first row, which stays.
 */
public final class PostgresRows implements FileRows, RowFolders {

    private static final Logger LOG = LoggerFactory.getLogger(PostgresRows.class);
    private static final String FIRST_ROW = ".store/used";

    /** A coordinator with a configured store looks this often whether another one has begun to use the table. */
    private static final long RECHECK_NANOS = 1_000_000_000L;

    private static final String READ = """
        SELECT octet_length(content), xmin::text::bigint, substring(content FROM ? FOR ?)
        FROM %s.stored_file WHERE folder = ? AND name = ?""";

    private static final String WRITE = """
        WITH fence AS (SELECT FROM %1$s.stored_file WHERE folder = ? AND name = ?),
        stored AS (
          INSERT INTO %1$s.stored_file (folder, name, content) SELECT ?, ?, ? WHERE NOT EXISTS (SELECT FROM fence)
          ON CONFLICT (folder, name) DO UPDATE SET content = excluded.content, written = now() WHERE ?
          RETURNING 1)
        SELECT CASE WHEN EXISTS (SELECT FROM fence) THEN 'FENCED'
          WHEN EXISTS (SELECT FROM stored) THEN 'STORED' ELSE 'PRESENT' END""";

    private final RowConnections connections;
    private final IndexTables tables;
    private final boolean isDefault;
    private final Runnable afterDeletion;
    private volatile boolean isUsed;
    private volatile long unusedUntilNanos = System.nanoTime();

    private PostgresRows(RowConnections connections, IndexTables tables, boolean isDefault, Runnable afterDeletion) {
        this.afterDeletion = afterDeletion;
        this.connections = connections;
        this.tables = tables;
        this.isDefault = isDefault;
    }

    /** Lets a coordinator reach the table through the pool of this actor system. */
    public static void connect(StoreDatabase store, ClassicActorSystemProvider system) {
        PostgresDatabase database = PostgresDatabase.of(system);
        int poolSize = system.classicSystem().settings().config().getInt("akkord.journal.postgresql.connections");
        PoolShare share = new PoolShare(database.pool(), poolSize);
        store.connect(new PostgresRows(
                share, database.tables(), store.isDefault(), new OrphanSweep(share, database.tables())::startIfDue));
    }

    /** Finds out whether the table is used, before a coordinator has its pool. */
    public static void probe(StoreDatabase store, PostgresAccess access) {
        try (ToolConnection connection = new ToolConnection(access)) {
            store.connect(new PostgresRows(connection, new IndexTables(access.schema()), store.isDefault(), () -> {}));
            store.rows()
                    .ifPresent(rows -> LOG.info(
                            "the database holds results and sent code of up to {} MiB each", MOST_BYTES >> 20));
        } catch (IOException e) {
            throw new JournalUnavailableException("the journal " + access + " cannot be used: " + e.getMessage(), e);
        }
    }

    /** Returns a tool's view of a checkpoint store with its rows. See {@link StoreDatabase#StoreDatabase} for the flag. */
    public static StoreLocation before(StoreLocation outside, PostgresAccess access, boolean isDefault) {
        StoreDatabase store = new StoreDatabase(isDefault);
        store.connect(
                new PostgresRows(new ToolConnection(access), new IndexTables(access.schema()), isDefault, () -> {}));
        return outside.with(store);
    }

    @Override
    public boolean isUsed() throws IOException {
        if (isUsed || (!isDefault && System.nanoTime() - unusedUntilNanos < 0)) {
            return isUsed;
        }
        if (hasTable()
                && (hasRows()
                        || (isDefault
                                && isMigrated()
                                && write(FIRST_ROW, new byte[] {1}, true, "") == Written.STORED))) {
            isUsed = true;
        }
        unusedUntilNanos = System.nanoTime() + RECHECK_NANOS;
        return isUsed;
    }

    /** A tool may read the journal of an older release, whose results were never in the database. */
    private boolean hasTable() throws IOException {
        return query("SELECT to_regclass('%s.stored_file') IS NOT NULL", row -> row.getBoolean(1))
                .getFirst();
    }

    /** A tool that reads a journal must not change it. */
    private boolean isMigrated() throws IOException {
        return query("SELECT max(version) FROM %s.journal_schema", row -> row.getInt(1) == FormatVersion.CURRENT)
                .getFirst();
    }

    private boolean hasRows() throws IOException {
        return !query("SELECT folder FROM %s.stored_file ORDER BY folder LIMIT 1", row -> true)
                .isEmpty();
    }

    @Override
    public Optional<Row> read(String file, int offset, int length) throws IOException {
        return query(
                        READ,
                        row -> new Row(row.getInt(1), row.getLong(2), row.getBytes(3)),
                        offset + 1,
                        length,
                        folderOf(file),
                        nameOf(file))
                .stream()
                .findFirst();
    }

    @Override
    public Written write(String file, byte[] content, boolean replace, String fence) throws IOException {
        return query(
                        WRITE,
                        row -> Written.valueOf(row.getString(1)),
                        folderOf(fence),
                        nameOf(fence),
                        folderOf(file),
                        nameOf(file),
                        content,
                        replace)
                .getFirst();
    }

    @Override
    public void delete(String file) throws IOException {
        update("DELETE FROM %s.stored_file WHERE folder = ? AND name = ?", folderOf(file), nameOf(file));
    }

    @Override
    public RowFolders folders() {
        return this;
    }

    @Override
    public List<String> all() throws IOException {
        return query("SELECT DISTINCT folder FROM %s.stored_file", row -> row.getString(1));
    }

    @Override
    public List<String> names(String folder) throws IOException {
        return query("SELECT name FROM %s.stored_file WHERE folder = ?", row -> row.getString(1), folder);
    }

    @Override
    public void deleteFolder(String folder) throws IOException {
        update("DELETE FROM %s.stored_file WHERE folder = ?", folder);
        afterDeletion.run();
    }

    @Override
    public void rename(String folder, String other) throws IOException {
        update("UPDATE %s.stored_file SET folder = ? WHERE folder = ?", other, folder);
    }

    private static String folderOf(String file) {
        return file.substring(0, Math.max(0, file.indexOf('/')));
    }

    private static String nameOf(String file) {
        return file.substring(file.indexOf('/') + 1);
    }

    private <T> List<T> query(String sql, IndexTables.Row<T> reader, Object... values) throws IOException {
        return connections.call(connection -> tables.query(connection, sql, reader, values));
    }

    private void update(String sql, Object... values) throws IOException {
        connections.call(connection -> tables.update(connection, sql, values));
    }
}
