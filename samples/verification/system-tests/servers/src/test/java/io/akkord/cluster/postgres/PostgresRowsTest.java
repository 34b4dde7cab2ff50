package io.akkord.cluster.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.actors.node.DatabaseCode;
import io.akkord.api.GraphId;
import io.akkord.core.await.Given;
import io.akkord.core.protocol.CodePart;
import io.akkord.core.supervisor.host.GraphFiles;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.checkpoint.CodeFiles;
import io.akkord.execution.checkpoint.GivenValues;
import io.akkord.execution.checkpoint.ResultBytes;
import io.akkord.execution.checkpoint.ResultLocation;
import io.akkord.execution.checkpoint.StoreAwayException;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.execution.code.CodeStore;
import io.akkord.execution.code.SharedCode;
import io.akkord.execution.rows.FileRows;
import io.akkord.persistence.manage.UnusedCode;
import io.akkord.persistence.migration.PostgresMigration;
import io.akkord.persistence.postgres.IndexTables;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.results.PostgresRows;
import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The checkpoint store with a database in front of its directory. */
@Timeout(120)
class PostgresRowsTest {
    private static final GraphId GRAPH = new GraphId("order:7");
    private static final byte[] SMALL = bytes(2_000);

    @TempDir
    Path directory;

    private final PostgresAccess journal = SharedServer.journal();

    static byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        new SplittableRandom(count).nextBytes(bytes);
        return bytes;
    }

    static void execute(PostgresAccess journal, String sql) throws SQLException {
        try (Connection connection = journal.connect("test")) {
            new IndexTables(journal.schema()).execute(connection, sql);
        }
    }

    private StoreLocation place(String disk, boolean isDefault) {
        return PostgresRows.before(StoreLocation.of(directory.resolve(disk)), journal, isDefault);
    }

    private CheckpointStore store(String disk) {
        return new CheckpointStore(place(disk, true));
    }

    /** Returns the size of the result that came first, if it is another one. */
    private static Optional<Long> storeFirst(CheckpointStore store, int task, byte[] result) {
        return store.storeFirst(GRAPH, task, ResultBytes.of(result), () -> {}, (in, size) -> size);
    }

    @Test
    void aResultOfTheStatedSizeNeedsNoDirectory() {
        byte[] largest = bytes(FileRows.MOST_BYTES);
        store("a").store(GRAPH, 1, largest);

        assertThat(Arrays.equals(store("b").read(GRAPH, 1).orElseThrow(), largest))
                .isTrue();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void theFirstAttemptWinsWhereverTheResultsGo() {
        CheckpointStore store = store("a");
        byte[] large = bytes(FileRows.MOST_BYTES + 1);

        assertThat(storeFirst(store, 1, large)).isEmpty();
        assertThat(storeFirst(store, 1, SMALL)).contains((long) large.length);
        assertThat(storeFirst(store, 2, SMALL)).isEmpty();
        assertThat(storeFirst(store, 2, large)).contains((long) SMALL.length);
        assertThat(storeFirst(store, 2, bytes(5))).contains((long) SMALL.length);

        store.delete(GRAPH);
        assertThat(store.graphs(any -> true)).isEmpty();
        assertThat(directory.resolve("a")).isEmptyDirectory();
    }

    @Test
    void resultsInTheDirectoryOfAnOlderJournalStayValidThere() throws SQLException {
        execute(journal, "DROP TABLE %1$s.stored_file; UPDATE %1$s.journal_schema SET version = 3");
        CheckpointStore store = store("a");
        store.store(GRAPH, 1, SMALL);
        PostgresMigration.run(journal);
        store.store(GRAPH, 2, SMALL);

        assertThat(store.read(GRAPH, 1)).contains(SMALL);
        assertThat(storeFirst(store, 1, bytes(5))).contains((long) SMALL.length);
        assertThat(directory.resolve("a").resolve(GRAPH.key()).toFile().list()).containsExactly("1.result");
    }

    @Test
    void aConfiguredStoreGetsAllResultsUnlessTheDatabaseHasSomeAlready() {
        assertThat(new CheckpointStore(place("share", false)).usesDatabase()).isFalse();
        store("a").store(GRAPH, 1, SMALL);
        assertThat(new CheckpointStore(place("share", false)).read(GRAPH, 1)).contains(SMALL);
    }

    @Test
    void aLateWriteOfADeletedGraphLeavesNoRow() {
        CheckpointStore store = store("a");
        assertThatThrownBy(() -> store.fencedBy(GRAPH, 5)
                        .store(GRAPH, 1, ResultBytes.of(SMALL), () -> store("b").retire(GRAPH, 5)))
                .isInstanceOf(CancellationException.class);
        assertThat(store.exists(GRAPH, 1)).isFalse();
    }

    @Test
    void aHeldValueOutlivesItsOwnerAndAFurtherRunClearsOnlyItsNumbers() {
        CheckpointStore store = store("a");
        GraphId reader = new GraphId("reader");
        new GivenValues(store, reader).hold(Given.FIRST_STORED, GRAPH, 1, store.store(GRAPH, 1, SMALL));
        store.store(reader, 1, SMALL);

        store.setAside(GRAPH);
        store.clear(reader, new GraphFiles.Clearing(0, number -> number == 1, 9, false));

        assertThat(store.exists(GRAPH, 1)).isFalse();
        assertThat(store.exists(reader, 1)).isFalse();
        assertThat(store.read(reader, Given.FIRST_STORED)).contains(SMALL);
    }

    @Test
    void aRangeIsNeverReadFromAnotherVersionOfItsResult() throws IOException {
        CheckpointStore store = store("a");
        store.store(GRAPH, 1, SMALL);
        ResultLocation.Ranged located =
                (ResultLocation.Ranged) store.locate(GRAPH, 1).orElseThrow();
        assertThat(located.range(1_990, 50)).isEqualTo(Arrays.copyOfRange(SMALL, 1_990, 2_000));

        store.store(GRAPH, 1, bytes(3_000));
        assertThatThrownBy(() -> located.range(0, 10)).hasMessageContaining("replaced");
    }

    @Test
    void aFailedStatementDoesNotMeanThatAResultIsMissing() throws SQLException {
        CheckpointStore store = store("a");
        store.store(GRAPH, 1, SMALL);
        execute(journal, "ALTER TABLE %s.stored_file RENAME TO away");

        assertThatThrownBy(() -> store.read(GRAPH, 1)).isInstanceOf(StoreAwayException.class);
        assertThatThrownBy(() -> store.store(GRAPH, 2, SMALL)).isInstanceOf(StoreAwayException.class);
        assertThat(directory).isEmptyDirectory();
    }

    private SharedCode code(String disk) {
        return new DatabaseCode(
                place(disk, true),
                CodeStore.among(directory.resolve(disk)),
                new CodeStore(directory.resolve(disk + "-code")),
                false);
    }

    @Test
    void sentCodeReachesANodeWithAnotherDisk() throws Exception {
        String hash =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(SMALL));
        assertThat(code("a").lacking(List.of(hash))).containsExactly(hash);

        code("a").take(new CodePart(hash, 1, 0, true, SMALL));
        code("b").copy(hash, directory.resolve("copy.jar"));

        assertThat(code("b").lacking(List.of(hash))).isEmpty();
        assertThat(directory.resolve("copy.jar")).hasBinaryContent(SMALL);
        assertThat(new CodeFiles(place("b", false)).read(hash, 0)).contains(SMALL);
    }

    @Test
    void unusedCodeInTheDatabaseIsMarkedAndThenDeleted() throws Exception {
        String hash =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(SMALL));
        code("a").take(new CodePart(hash, 1, 0, true, SMALL));
        UnusedCode unused = new UnusedCode(place("b", false), Optional.of(journal));
        Supplier<GraphJournal> histories = () -> GraphJournal.open(journal);

        assertThat(unused.prune(histories, Duration.ofMillis(5), 0, false).marked())
                .containsExactly(hash);
        assertThat(unused.prune(histories, Duration.ofMillis(5), 5, false).deleted())
                .containsExactly(hash);

        assertThat(code("a").lacking(List.of(hash))).containsExactly(hash);
    }
}
