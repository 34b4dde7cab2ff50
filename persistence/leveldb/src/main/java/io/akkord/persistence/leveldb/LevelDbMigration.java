package io.akkord.persistence.leveldb;

import io.akkord.api.internal.OldData;
import io.akkord.core.graph.FormatVersion;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.JournalUnavailableException;
import io.akkord.persistence.store.JournalVersionException;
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

    private LevelDbMigration() {}

    /**
     * The changes are durable when this returns. Nobody else may use the journal meanwhile. Reading all histories starts compactions,
     * in which the native library checks no checksums and may abort the process on a damaged table, so this uses the Java engine.
     */
    static void run(Path journal) {
        LOG.info("migrating the journal {} to version {}", journal, FormatVersion.CURRENT);
        try (DB db = LevelDbEngine.JAVA.open(journal, new Options().createIfMissing(false))) {
            run(db, new LevelDbVersion(journal));
        } catch (OldData.MissingException e) {
            throw new JournalVersionException(String.valueOf(e.getMessage()));
        } catch (JournalUnavailableException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw LevelDbFiles.unopenable(journal, e);
        }
    }

    static void run(DB db, LevelDbVersion version) throws IOException {
        Map<String, Integer> ids = LevelDbScan.ids(db);
        if (!ids.isEmpty()) {
            OldData.require(OldJournals.class, "the journal " + version.journal());
        }
        fence(db, version, (key, value) -> db.put(key, value, new WriteOptions().sync(true)));
        StoredHistories histories = new StoredHistories(db, new HistoryNumbers(db, ids));
        Set<String> graphs = new TreeSet<>();
        ids.keySet().stream()
                .filter(GraphHistories::isGraph)
                .map(GraphHistories::keyOf)
                .forEach(graphs::add);
        // An incomplete index may still have the states of deleted graphs.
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
     * Shuts the releases out that would open the journal although it has a later version.
     *
     * @param target the database itself, or the one that replaces it
     */
    static void fence(DB db, LevelDbVersion version, BiConsumer<byte[], byte[]> target) {
        OldData.find(OldJournals.class)
                .ifPresent(old -> old.fence(
                        key -> LevelDbScan.get(db, key).isPresent(),
                        version.isMissing() && !LevelDbScan.ids(db).isEmpty(),
                        target));
    }
}
