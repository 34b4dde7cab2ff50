package io.akkord.persistence.leveldb;

import io.akkord.core.graph.FormatVersion;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.JournalUnavailableException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Gatherers;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Derives the index of graphs in the journal of an earlier release, which may have no index or an incomplete one. Histories stay as
 * they are, and the version is stored only afterwards, so a migration that is interrupted simply begins again.
 */
final class LevelDbMigration {

    private static final Logger LOG = LoggerFactory.getLogger(LevelDbMigration.class);

    private static final int GRAPHS_PER_WRITE = 1024;

    /** Follows the keys of the persistence ids, and is too short to be one of them. */
    private static final byte[] FENCE = {0, 0, 0, 1, -1};

    private LevelDbMigration() {}

    /**
     * The changes are durable when this returns. Nobody else may use the journal meanwhile. Reading all histories starts compactions,
     * in which the native library checks no checksums and may abort the process on a damaged table, so this uses the Java engine.
     */
    static void run(Path journal) {
        LOG.info("migrating the journal {} to version {}", journal, FormatVersion.CURRENT);
        try (DB db = LevelDbEngine.JAVA.open(journal, new Options().createIfMissing(false))) {
            run(db, new LevelDbVersion(journal));
        } catch (JournalUnavailableException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw LevelDbFiles.unopenable(journal, e);
        }
    }

    static void run(DB db, LevelDbVersion version) throws IOException {
        Map<String, Integer> ids = LevelDbScan.ids(db);
        fence(db, version, (key, value) -> db.put(key, value, new WriteOptions().sync(true)));
        StoredHistories histories = new StoredHistories(db, new HistoryNumbers(db, ids));
        Set<String> graphs = new TreeSet<>();
        ids.keySet().stream()
                .filter(GraphHistories::isGraph)
                .map(GraphHistories::keyOf)
                .forEach(graphs::add);
        // A release without the index may have deleted graphs that still have a state.
        new IndexKeys(db).states("", (key, _) -> {
            graphs.add(key);
            return true;
        });
        long now = System.currentTimeMillis();
        for (List<String> keys :
                graphs.stream().gather(Gatherers.windowFixed(GRAPHS_PER_WRITE)).toList()) {
            try (WriteBatch batch = db.createWriteBatch()) {
                for (String key : keys) {
                    histories
                            .state(GraphHistories.idOfKey(key), now)
                            .ifPresentOrElse(
                                    state -> IndexKeys.put(batch::put, key, state),
                                    () -> IndexKeys.deleteState(batch, key));
                }
                db.write(batch, new WriteOptions().sync(true));
            }
        }
    }

    /**
     * Releases 0.1 and 0.2 read no version, so their journals get a key on which their scan of the ids fails at the start. Other
     * journals do not, because the releases that read the version would fail on it too, before they can explain why.
     *
     * @param target the database itself, or the one that replaces it
     */
    static void fence(DB db, LevelDbVersion version, BiConsumer<byte[], byte[]> target) {
        if (LevelDbScan.get(db, FENCE).isPresent()
                || (version.isMissing() && !LevelDbScan.ids(db).isEmpty())) {
            target.accept(FENCE.clone(), new byte[0]);
        }
    }
}
