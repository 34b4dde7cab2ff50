package io.akkord.samples.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Sweep;
import io.akkord.api.Session;
import io.akkord.api.SweepReport;
import io.akkord.samples.clicks.TestDatabase;
import io.akkord.table.Table;
import io.akkord.table.TableWriter;
import io.akkord.table.Tables;
import io.akkord.table.internal.write.WriteOptions.Mode;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The program is one named job, which a restart resumes. The sweep's reader looks at the table, and then writes to it too. */
@Timeout(1800)
class DatabaseSweepsTest {
    private static final int RUNS = Integer.getInteger("sweep.runs", 40);
    private static final AtomicInteger TABLES = new AtomicInteger();

    /** A table in which the writer with the number n puts the rows n and -n. The rows of writer 1 are there from the start. */
    private static final class Ledger implements AutoCloseable {
        final TestDatabase database;
        final Mode mode;
        final String table = "swept_" + TABLES.incrementAndGet();
        final List<Integer> confirmed = new ArrayList<>();
        final Set<Integer> unfinished = new HashSet<>();

        Ledger(TestDatabase database, Mode mode) {
            this.database = database;
            this.mode = mode;
            if (mode != Mode.CREATE) {
                execute("CREATE TABLE " + table + " (id int, writer int); INSERT INTO " + table
                        + " VALUES (1, 1), (-1, 1)");
            }
        }

        void write(Session session, int writer) throws Exception {
            unfinished.add(writer);
            Tables tables = Tables.in(session);
            // A merge also replaces the row with the id 1.
            Table rows = tables.sql("select {0} id, {0} writer", writer)
                    .union(tables.sql("select {0} id, {1} writer", mode == Mode.MERGE ? 1 : -writer, writer));
            TableWriter plain = rows.named("job-" + writer).write();
            TableWriter chosen = switch (mode) {
                case APPEND -> plain.append();
                case OVERWRITE -> plain.overwrite();
                case MERGE -> plain.merge("id");
                default -> plain;
            };
            try {
                assertThat(chosen.jdbc(database.url(), table, database.login())).isEqualTo(2);
                confirmed.add(writer);
            } catch (TableException e) {
                String conflict = mode == Mode.CREATE ? "exists" : "changed by another write";
                if (mode == Mode.APPEND || mode == Mode.MERGE || !e.getMessage().contains(conflict)) {
                    throw e;
                }
                assertThat(numbers("writer"))
                        .as("the rows of the winner")
                        .isNotEmpty()
                        .doesNotContain(1, writer);
            }
            unfinished.remove(writer);
        }

        /** Checks what another program sees now. */
        void assertWhole() throws Exception {
            List<Integer> ids = numbers("id");
            List<Integer> writers = numbers("writer").stream().distinct().toList();
            assertThat(ids).doesNotHaveDuplicates();
            if (mode == Mode.MERGE) {
                assertThat(ids).contains(1, -1).containsAll(confirmed).hasSize(writers.size() + 1);
                assertThat(database.query("SELECT writer FROM " + table + " WHERE id = 1")
                                .equals(List.of("1")))
                        .as("whether the shared row is unchanged")
                        .isEqualTo(writers.size() == 1);
            } else if (mode == Mode.APPEND) {
                assertThat(ids).contains(1).containsAll(confirmed).hasSize(2 * writers.size());
            } else if (mode == Mode.OVERWRITE || exists() || !confirmed.isEmpty()) {
                assertThat(ids).hasSize(2);
                assertThat(writers).hasSize(1);
                assertThat(confirmed.isEmpty() || writers.get(0) > 1).isTrue();
                assertThat(mode == Mode.OVERWRITE || writers.containsAll(confirmed))
                        .isTrue();
            }
        }

        private List<Integer> numbers(String column) throws Exception {
            return exists()
                    ? database.query("SELECT " + column + " FROM " + table).stream()
                            .map(Integer::valueOf)
                            .toList()
                    : List.of();
        }

        private boolean exists() throws Exception {
            return !database.query("SELECT 1 FROM information_schema.tables WHERE table_name = '" + table + "'")
                    .isEmpty();
        }

        private void execute(String statements) {
            try {
                database.execute(statements);
            } catch (IOException | SQLException e) {
                throw new IllegalStateException(e);
            }
        }

        /** The runs of a sweep draw the same ids, which real writes never do. */
        @Override
        public void close() throws Exception {
            for (String left : DatabaseWritesTest.workingTables(database)) {
                execute("DROP TABLE " + left);
            }
            execute("DROP TABLE IF EXISTS " + table);
            if (!database.query("SELECT 1 FROM information_schema.tables WHERE table_name = 'akkord_batches'")
                    .isEmpty()) {
                execute("DELETE FROM akkord_batches WHERE series LIKE 'write%'");
            }
        }
    }

    static Stream<Arguments> writes() {
        return Stream.of(TestDatabase.values())
                .flatMap(database -> Stream.of(Mode.CREATE, Mode.APPEND, Mode.OVERWRITE, Mode.MERGE)
                        .map(mode -> Arguments.of(database, mode)));
    }

    @Test
    void aMergeSurvivesAFewDisturbances() throws Exception {
        sweep(TestDatabase.POSTGRESQL, Mode.MERGE, 4);
    }

    @Tag("release")
    @ParameterizedTest
    @MethodSource("writes")
    void aWriteHappensOnceAndReadersSeeAllOfItOrNothing(TestDatabase database, Mode mode) throws Exception {
        sweep(database, mode, RUNS);
    }

    private static void sweep(TestDatabase database, Mode mode, int runs) throws Exception {
        database.url();
        SweepReport report = Sweep.of(
                        () -> new Ledger(database, mode),
                        (session, ledger) -> ledger.write(session, 2),
                        (session, ledger) -> {
                            ledger.assertWhole();
                            assertThat(DatabaseWritesTest.workingTables(database))
                                    .hasSizeLessThanOrEqualTo(ledger.unfinished.size());
                        })
                .withReader((session, ledger) -> {
                    ledger.assertWhole();
                    ledger.write(session, 3);
                })
                .withMaxRuns(runs)
                .verify();

        assertThat(report.points()).isPositive();
    }
}
