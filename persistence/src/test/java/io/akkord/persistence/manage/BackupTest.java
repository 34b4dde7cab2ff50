package io.akkord.persistence.manage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphStatus;
import io.akkord.core.message.Completions;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.chain.Chain;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.checkpoint.ResultBytes;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.HistoryChangedException;
import io.akkord.persistence.store.JournalEntry;
import io.akkord.persistence.store.JournalStore;
import io.akkord.persistence.store.StoredName;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a running coordinator may do to a backup, played by a store. */
class BackupTest {

    private static final GraphEvent BEGUN = new GraphEvent.EpochStarted(1, "here", 1);
    private static final GraphEvent ENDED = new GraphEvent.GraphCompleted(GraphStatus.State.COMPLETED, "", 2);
    private static final byte[] VALUE = {1, 2, 3};

    @TempDir
    Path directory;

    private final Map<String, List<JournalEntry>> histories = new TreeMap<>();
    private Runnable afterEachEvent = () -> {};

    private final class Store implements JournalStore {
        @Override
        public void forEachName(Consumer<StoredName> consumer) {}

        private final Set<String> ids = Set.copyOf(histories.keySet());

        @Override
        public Set<String> persistenceIds() {
            return ids;
        }

        @Override
        public long highestSequenceNumber(String id) {
            return histories.get(id).size();
        }

        @Override
        public void forEach(String id, Consumer<JournalEntry> consumer) {
            histories.get(id).forEach(consumer.andThen(entry -> afterEachEvent.run()));
        }

        @Override
        public Optional<String> logDamage() {
            return Optional.empty();
        }

        @Override
        public void close() {}
    }

    private void write(String graph, GraphEvent... events) {
        Chain chain = new Chain("graph|" + graph, null);
        chain.endReplay(0);
        List<JournalEntry> entries = new ArrayList<>();
        for (GraphEvent event : events) {
            entries.add(JournalEntry.of(entries.size() + 1, chain.append(GraphEventSchema.INSTANCE.encode(event)), 1));
        }
        histories.put("graph|" + graph, entries);
    }

    private static GraphEvent stored(int task) {
        int[] one = {1};
        return new GraphEvent.TasksCompleted(
                new int[1],
                new Completions(
                        new int[] {task},
                        one,
                        new long[1],
                        one,
                        one,
                        new long[1],
                        new int[] {ResultBytes.of(VALUE).digest()},
                        new byte[] {Completions.CHECKPOINT},
                        new int[1],
                        new byte[0]));
    }

    private Backup.Report take(Backup.ResultSource results) {
        return Backup.take(() -> GraphJournal.of(new Store()), Optional.of(results), directory.resolve("backup"));
    }

    private Set<String> copied() {
        try (GraphJournal journal = GraphJournal.open(directory.resolve("backup/journal"))) {
            return journal.persistenceIds();
        }
    }

    @Test
    void aGraphThatBeginsMeanwhileIsTakenAndOneThatIsDeletedMeanwhileIsNot() {
        write("old", BEGUN, stored(0), ENDED);

        Backup.Report report = take((graph, task) -> {
            write("old", BEGUN, ENDED, new GraphEvent.GraphPruned(3, 1, 3));
            write("new", BEGUN);
            return Optional.empty();
        });

        assertThat(report).isEqualTo(new Backup.Report(1, 1, 1, 0, List.of(), List.of()));
        assertThat(copied()).containsExactlyInAnyOrder("graph|new", "catalogue");
    }

    @Test
    void whatIsDamagedOrNotTheRecordedResultIsLeftOutAndNamed() {
        write("damaged", BEGUN, ENDED);
        histories.get("graph|damaged").get(1).payload()[12] ^= 1;
        write("g", BEGUN, stored(0), stored(1), ENDED);

        Backup.Report report = take((graph, task) -> Optional.of(task == 0 ? VALUE : new byte[] {9}));

        assertThat(report.damaged()).extracting(Damage::persistenceId).containsExactly("graph|damaged");
        assertThat(report.missing()).containsExactly("task 1 of graph g");
        assertThat(copied()).containsExactlyInAnyOrder("graph|g", "catalogue");
        assertThat(directory.resolve("backup/checkpoints/g").toFile().list()).containsExactly("0.result");
    }

    @Test
    void aBackupThatBreaksOffLeavesNothing() {
        write("g", BEGUN, ENDED);
        afterEachEvent = () -> {
            throw new HistoryChangedException("graph|g", 2);
        };

        assertThatThrownBy(() -> take((graph, task) -> Optional.empty())).isInstanceOf(HistoryChangedException.class);
        assertThat(directory).isEmptyDirectory();
    }
}
