package io.akkord.persistence.results;

import io.akkord.persistence.postgres.IndexTables;
import io.akkord.persistence.store.GraphHistories;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the folders that no history names and that nobody has written for a week. They come from transient graphs whose
 * coordinator died, and from attempts that outlived their graph. A sweep follows a deletion, so an idle cluster does none.
 */
final class OrphanSweep {

    private static final Logger LOG = LoggerFactory.getLogger(OrphanSweep.class);
    private static final long PAUSE_NANOS = TimeUnit.HOURS.toNanos(6);

    /** Sweeps one page of folders, and returns the last of them. */
    private static final String PAGE = """
        WITH page AS (
          SELECT folder, max(written) AS written FROM %1$s.stored_file WHERE folder > ?
          GROUP BY folder ORDER BY folder LIMIT 500),
        gone AS (
          DELETE FROM %1$s.stored_file WHERE written < now() - INTERVAL '7 days' AND folder IN (
            SELECT folder FROM page WHERE left(folder, 1) <> '.' AND written < now() - INTERVAL '7 days'
            AND NOT EXISTS (SELECT FROM %1$s.event_journal WHERE persistence_id = (? || folder) COLLATE "default")))
        SELECT folder FROM page ORDER BY folder DESC LIMIT 1""";

    private final RowConnections connections;
    private final IndexTables tables;
    private long dueNanos = System.nanoTime();

    OrphanSweep(RowConnections connections, IndexTables tables) {
        this.connections = connections;
        this.tables = tables;
    }

    synchronized void startIfDue() {
        if (System.nanoTime() - dueNanos >= 0) {
            dueNanos = System.nanoTime() + PAUSE_NANOS;
            Thread thread = new Thread(this::sweep, "akkord-orphans");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private void sweep() {
        try {
            List<String> last = List.of("");
            while (!last.isEmpty()) {
                String behind = last.getFirst();
                last = connections.call(connection ->
                        tables.query(connection, PAGE, row -> row.getString(1), behind, GraphHistories.idOfKey("")));
            }
        } catch (IOException e) {
            LOG.info("results without a graph stay in the database until the next sweep: {}", e.getMessage());
        }
    }
}
