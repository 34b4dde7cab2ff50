package io.akkord.persistence.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphStatus;
import io.akkord.core.space.RetentionPolicy;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.persistence.leveldb.LevelDbRewriter;
import io.akkord.persistence.manage.Backup;
import io.akkord.persistence.manage.BackupSource;
import io.akkord.persistence.manage.GraphCensus;
import io.akkord.persistence.manage.Housekeeping;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.replay.LocalSnapshots;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.JournalEntry;
import io.akkord.persistence.store.Series;
import io.akkord.persistence.verify.Finding;
import io.akkord.persistence.verify.JournalCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loading the marks takes time in proportion to the number of graphs, so nothing may load them once for each graph. */
class ManyGraphsTest {

    private static final int GRAPHS = 20;

    @TempDir
    Path directory;

    private Path journal;
    private Path marks;
    private Path snapshots;
    private StoreLocation results;
    private long loadsBefore;

    /** Every second graph has ended. */
    @BeforeEach
    void writeGraphs() throws IOException {
        journal = directory.resolve("journal");
        marks = HighWaterMark.directoryBeside(journal);
        snapshots = Files.createDirectory(directory.resolve("snapshots"));
        results = StoreLocation.of(directory.resolve("results"));
        try (LevelDbRewriter.NewJournal target = new LevelDbRewriter.NewJournal(journal)) {
            for (int graph = 0; graph < GRAPHS; graph++) {
                write(target, "graph|g" + graph, graph % 2 == 0);
            }
        }
        loadsBefore = HighWaterMarkFiles.LOADS.sum();
    }

    private void write(LevelDbRewriter.NewJournal target, String id, boolean ended) throws IOException {
        List<GraphEvent> events = List.of(
                new GraphEvent.EpochStarted(1, "node", 1),
                ended
                        ? new GraphEvent.GraphCompleted(GraphStatus.State.CANCELLED, "enough", 2)
                        : new GraphEvent.GraphPart(0, 0, new byte[1]));
        Chain chain = new Chain(id, null);
        chain.endReplay(0);
        List<JournalEntry> entries = new ArrayList<>();
        for (GraphEvent event : events) {
            entries.add(JournalEntry.of(entries.size() + 1, chain.append(GraphEventSchema.INSTANCE.encode(event)), 2));
        }
        target.add(id, Series.of(entries));
        try (HighWaterMark mark = HighWaterMark.open(marks, id)) {
            mark.reset(chain.head());
        }
    }

    private long loads() {
        return HighWaterMarkFiles.LOADS.sum() - loadsBefore;
    }

    private Path snapshot(int graph, long event) throws IOException {
        return Files.createFile(snapshots.resolve("snapshot-graph%7Cg" + graph + "-" + event + "-1"));
    }

    @Test
    void readingAllHistoriesLoadsTheMarksOnce() {
        try (GraphJournal histories = GraphJournal.open(journal)) {
            GraphCensus census = GraphCensus.of(histories);

            assertThat(census.graphs()).hasSize(GRAPHS);
            assertThat(census.ended()).hasSize(GRAPHS / 2);
        }
        assertThat(loads()).isEqualTo(1);
    }

    @Test
    void pruningLoadsTheMarksOnceToReadAndOnceToDelete() {
        Housekeeping.Plan plan =
                new Housekeeping(journal, snapshots, results).carryOut(new RetentionPolicy(0, Long.MAX_VALUE), 3);

        assertThat(plan.graphs()).hasSize(GRAPHS / 2);
        assertThat(loads()).isEqualTo(2);
        assertThat(HighWaterMark.ids(marks)).hasSize(GRAPHS / 2);
    }

    @Test
    void verifyingLoadsTheMarksOnceToListAndOnceToRead() {
        List<Finding> findings = new ArrayList<>();

        JournalCheck.run(journal, snapshots, results, id -> true, findings::add);

        assertThat(findings).hasSize(GRAPHS).noneMatch(finding -> finding.verdict() == Finding.Verdict.DAMAGED);
        assertThat(loads()).isEqualTo(2);
    }

    @Test
    void aBackupLoadsTheMarksThatItWritesOnce() {
        Backup.Report report = Backup.take(
                () -> GraphJournal.open(journal),
                Optional.empty(),
                BackupSource.onlyHistories(),
                directory.resolve("backup"));

        assertThat(report.graphs()).isEqualTo(GRAPHS);
        assertThat(loads()).isEqualTo(1);
    }

    @Test
    void settingSnapshotsAsideLoadsTheMarksOnce() throws IOException {
        for (int graph = 0; graph < GRAPHS; graph++) {
            snapshot(graph, graph == 7 ? 3 : 2);
        }
        snapshot(GRAPHS, 1);

        assertThat(new LocalSnapshots(snapshots).setAsideBehindMarks(marks))
                .containsExactlyInAnyOrder("graph|g7", "graph|g" + GRAPHS);
        assertThat(loads()).isEqualTo(1);
    }

    @Test
    void theSnapshotDirectoryIsListedOnceForAllGraphs() throws IOException {
        Path first = snapshot(0, 1);
        Path second = snapshot(1, 1);
        LocalSnapshots stored = new LocalSnapshots(snapshots);
        assertThat(stored.files("graph|g0")).containsExactly(first);

        snapshot(1, 2);

        assertThat(stored.files("graph|g1")).containsExactly(second);
    }

    @Test
    void aWriterDoesNotGetTheIndexOfAReaderWhichAnotherProcessMayHaveOutdated() {
        try (GraphJournal histories = GraphJournal.open(journal)) {
            histories.history("graph|g0");

            HighWaterMark.open(marks, "graph|g0").close();

            assertThat(loads()).isEqualTo(2);
        }
    }
}
