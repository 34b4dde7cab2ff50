package io.akkord.table.internal.delta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Session;
import io.akkord.execution.inline.InlineSession;
import io.akkord.storage.Storage;
import io.akkord.table.DeltaTable;
import io.akkord.table.TableWriter;
import io.akkord.table.Tables;
import io.akkord.table.format.TableVersion;
import io.akkord.table.internal.statement.SqlSession;
import io.akkord.table.internal.statement.StatementResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Another writer commits while a query computes its new rows. */
public class DeltaConcurrencyTest extends WithDeltaTable {
    private static final AtomicInteger RUNS = new AtomicInteger();
    private static volatile Consumer<Tables> other = tables -> {};
    private static volatile int overtakenRuns;

    public static Long overtaken(Long id) {
        if (RUNS.incrementAndGet() <= overtakenRuns) {
            CompletableFuture.runAsync(
                            () -> {
                                try (Session second = new InlineSession()) {
                                    other.accept(Tables.in(second));
                                }
                            },
                            work -> new Thread(work).start())
                    .join();
        }
        return id;
    }

    private String url() {
        return folder.toString();
    }

    /** Returns the writer of a row whose first run is overtaken. */
    private TableWriter row(long id, int day, Consumer<Tables> overtaking) {
        RUNS.set(0);
        overtakenRuns = 1;
        other = overtaking;
        return tables.sql(
                        "SELECT {0}(i) AS id, " + day + " AS day, 'slow' AS writer FROM range(" + id + ", " + (id + 1)
                                + ") t(i)",
                        tables.function(Long.class, Long.class, DeltaConcurrencyTest::overtaken))
                .write();
    }

    private static TableWriter fast(Tables tables, long id, int day) {
        return tables.sql("SELECT " + id + "::BIGINT AS id, " + day + " AS day, 'fast' AS writer")
                .write();
    }

    private void create() {
        tables.sql("SELECT id, 1 AS day, 'old' AS writer FROM range(1, 3) t(id)")
                .write()
                .partitionBy("day")
                .delta(url());
    }

    @Test
    void ofTwoWritersThatReplaceANewPartitionTheLaterStartsAgain() {
        create();
        row(5, 2, second -> fast(second, 6, 2).replaceWhere("day = 2").delta(url()))
                .replaceWhere("day = {0}", 2)
                .delta(url());

        assertThat(rows(url())).containsExactly("[1, 1, old]", "[2, 1, old]", "[5, 2, slow]");
        assertThat(RUNS).hasValue(2);
    }

    @Test
    void writersOfOtherRowsDoNotConflict() {
        create();
        row(5, 2, second -> fast(second, 6, 3).replaceWhere("day = 3").delta(url()))
                .replaceWhere("day = 2")
                .delta(url());
        assertThat(RUNS).hasValue(1);
        row(1, 1, second -> fast(second, 6, 3).merge("id").delta(url()))
                .merge("id")
                .delta(url());
        assertThat(RUNS).hasValue(1);
        row(7, 1, second -> fast(second, 7, 1).append().delta(url())).append().delta(url());
        assertThat(RUNS).hasValue(1);

        assertThat(rows(url()))
                .containsExactly(
                        "[1, 1, slow]", "[2, 1, old]", "[5, 2, slow]", "[6, 3, fast]", "[7, 1, fast]", "[7, 1, slow]");
    }

    @Test
    void twoMergesOfOneNewKeyLeaveOneRowAndTwoMergesIntoOneFileKeepBoth() {
        create();
        row(9, 1, second -> fast(second, 9, 2).merge("id").delta(url()))
                .merge("id")
                .delta(url());
        row(1, 1, second -> fast(second, 2, 1).merge("id").delta(url()))
                .merge("id")
                .delta(url());

        assertThat(rows(url())).containsExactly("[1, 1, slow]", "[2, 1, fast]", "[9, 1, slow]");
    }

    @Test
    void ofTwoWritersThatCreateATableOneAppendsOrFails() {
        row(1, 1, second -> fast(second, 2, 1).append().delta(url() + "/a"))
                .append()
                .delta(url() + "/a");
        assertThatThrownBy(() -> row(1, 1, second -> fast(second, 2, 1).delta(url() + "/b"))
                        .delta(url() + "/b"))
                .hasMessageContaining("exists");

        assertThat(rows(url() + "/a")).containsExactly("[1, 1, slow]", "[2, 1, fast]");
        assertThat(rows(url() + "/b")).containsExactly("[2, 1, fast]");
    }

    @Test
    void aWriteThatReadsItsOwnTableSeesTheRowsOfAWriterThatOvertakesIt() {
        create();
        var unused = row(0, 0, second -> fast(second, 3, 1).append().delta(url()));
        tables.sql(
                        "SELECT {0}(max(id)) + 1 AS id, 1 AS day FROM {1}",
                        tables.function(Long.class, Long.class, DeltaConcurrencyTest::overtaken),
                        tables.delta(url() + "/"))
                .write()
                .append()
                .delta(url());

        assertThat(rows(url(), "SELECT list(id ORDER BY id) FROM {0}")).containsExactly("[[1, 2, 3, 4]]");
    }

    @Test
    @Tag("release")
    void aWriterThatIsAlwaysOvertakenGivesUpWithoutACommit() {
        create();
        TableWriter slow =
                row(1, 1, second -> fast(second, 1, 1).merge("id").delta(url())).merge("id");
        overtakenRuns = Integer.MAX_VALUE;

        assertThatThrownBy(() -> slow.delta(url())).hasMessageContainingAll("Another writer", "Nothing was committed");
        assertThat(rows(url())).containsExactly("[1, 1, fast]", "[2, 1, old]");
    }

    @Test
    void aWriteSurvivesACompactionAndAForcedVacuum() {
        create();
        fast(tables, 3, 1).append().delta(url());
        row(1, 1, second -> DeltaTable.forPath(second, url()).compact())
                .merge("id")
                .delta(url());
        row(2, 1, second -> DeltaTable.forPath(second, url()).forceVacuum(Duration.ZERO))
                .append()
                .delta(url());

        assertThat(RUNS).hasValue(2);
        assertThat(rows(url())).containsExactly("[1, 1, slow]", "[2, 1, old]", "[2, 1, slow]", "[3, 1, fast]");
    }

    @Test
    void aMergeStartsAgainIfAForcedVacuumDeletesTheFilesOfItsVersion() {
        create();
        fast(tables, 3, 1).append().delta(url());

        row(1, 1, second -> {
                    DeltaTable.forPath(second, url()).compact();
                    DeltaTable.forPath(second, url()).forceVacuum(Duration.ZERO);
                })
                .merge("id")
                .delta(url());

        assertThat(rows(url())).containsExactly("[1, 1, slow]", "[2, 1, old]", "[3, 1, fast]");
    }

    @Test
    void aCommitFromAClockThatIsAheadDoesNotMakeAVacuumDeleteRecentFiles() throws IOException {
        commit(
                "{'protocol':{'minReaderVersion':1,'minWriterVersion':2}}",
                metadata("", field("id", "long", 0)),
                "{'commitInfo':{'timestamp':"
                        + Instant.now().plus(Duration.ofDays(30)).toEpochMilli() + "}}");
        Files.createFile(folder.resolve("uncommitted.parquet"));

        assertThat(DeltaTable.forPath(tables, url()).vacuum()).isZero();
    }

    @Test
    void aVacuumSparesRecentFilesAndAllThatIsNotTheTablesOwn() throws IOException {
        create();
        fast(tables, 3, 1).overwrite().delta(url());
        FileTime old = FileTime.from(Instant.now().minus(Duration.ofDays(8)));
        Files.createFile(folder.resolve("day=1/uncommitted.parquet"));
        for (String name : List.of(
                "day=1/abandoned.parquet", "notes.txt", "backup/a.parquet", "eu/_delta_log/0.json", "eu/a.parquet")) {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.setLastModifiedTime(Files.createFile(folder.resolve(name)), old);
        }
        DeltaTable table = DeltaTable.forPath(tables, url());

        assertThat(table.vacuum(Duration.ofDays(9))).isZero();
        assertThat(table.vacuum()).isEqualTo(1);
        assertThat(folder.resolve("day=1/abandoned.parquet")).doesNotExist();
        assertThat(tables.delta(url(), TableVersion.number(0)).rows()).hasSize(2);
        assertThatThrownBy(() -> table.vacuum(Duration.ofHours(1))).hasMessageContainingAll("168 hours", "forceVacuum");
        assertThat(table.forceVacuum(Duration.ZERO)).isEqualTo(1);
        assertThat(rows(url())).containsExactly("[3, 1, fast]");
    }

    @Test
    void aVacuumDeletesTheLogBeforeAnExpiredCheckpoint() throws IOException {
        commit(
                "{'protocol':{'minReaderVersion':1,'minWriterVersion':2}}",
                "{'commitInfo':{'timestamp':1}}",
                metadata(
                        "'delta.checkpointInterval':'2','delta.logRetentionDuration':'interval 0 days','delta.deletedFileRetentionDuration':'interval 0 days'",
                        field("id", "long", 0)));
        for (int id = 1; id <= 3; id++) {
            tables.sql("SELECT " + id + " AS id").write().append().delta(url());
        }

        DeltaTable.forPath(tables, url()).vacuum();

        assertThat(new DeltaLog(Storage.unguarded(), url()).oldestFrom(0)).isEqualTo(2);
        assertThat(rows(url())).containsExactly("[1]", "[2]", "[3]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete from 'URL' where %s", "insert into 'URL' replace where %s from 'URL' where false"})
    void aSubqueryThatReadsTheTableRunsAgainAfterAnotherCommit(String statement) {
        create();
        RUNS.set(0);
        overtakenRuns = 1;
        other = second -> fast(second, 9, 2).append().delta(url());
        String allButNewest = "id < (select max({0}(id)) from 'URL')";

        try (SqlSession sql = new SqlSession(tables)) {
            StatementResult result = sql.execute(
                    statement.formatted(allButNewest).replace("URL", url()),
                    List.of(tables.function(Long.class, Long.class, DeltaConcurrencyTest::overtaken)));
            assertThat(((StatementResult.ToCommit) result).change().get()).contains("removed 2 rows");
        }

        assertThat(rows(url())).containsExactly("[9, 2, fast]");
    }
}
