package io.akkord.samples.sweeps;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Sweep;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.execution.inline.InlineSession;
import io.akkord.storage.Storage;
import io.akkord.storage.internal.testkit.MockS3;
import io.akkord.table.DeltaTable;
import io.akkord.table.Table;
import io.akkord.table.TableWriter;
import io.akkord.table.Tables;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The program is one named job. The sweep's reader looks at the table, and then makes the same kind of write itself. */
class DeltaSweepsTest {
    private static final int RUNS = 5;

    enum Kind {
        CREATE,
        APPEND,
        MERGE,
        REPLACE,
        OVERWRITE
    }

    record Entry(int id, int writer, int day) {}

    /** The writer with the number n adds the rows n and -n to the day 1, which is new. Those of writer 1 are in day 0. */
    private static final class Ledger implements AutoCloseable {
        final Kind kind;
        final String url;
        final Runnable cleanUp;
        final List<Integer> confirmed = new ArrayList<>();

        Ledger(Kind kind, String url, Runnable cleanUp) {
            this.kind = kind;
            this.url = url;
            this.cleanUp = cleanUp;
            if (kind != Kind.CREATE) {
                try (Session session = new InlineSession()) {
                    rowsOf(session, 1, -1, 0).write().partitionBy("day").delta(url);
                }
            }
        }

        static Ledger onDisk(Kind kind) throws IOException {
            Disk disk = new Disk();
            return new Ledger(kind, disk.at("ledger"), disk::close);
        }

        void add(Session session, int writer) {
            write(session, kind, url, writer);
            confirmed.add(writer);
        }

        void assertWhole(Session session) throws IOException {
            List<Integer> known = List.copyOf(confirmed);
            if (kind == Kind.CREATE
                    && known.isEmpty()
                    && Storage.unguarded()
                            .find(url + "/_delta_log/%020d.json".formatted(0))
                            .isEmpty()) {
                return;
            }
            List<Entry> rows = Tables.in(session).delta(url).toList(Entry.class);
            Map<Integer, Long> counts =
                    rows.stream().collect(Collectors.groupingBy(Entry::writer, Collectors.counting()));
            assertThat(rows).extracting(Entry::id).doesNotHaveDuplicates();
            if (kind == Kind.MERGE) {
                assertThat(rows)
                        .extracting(Entry::id)
                        .contains(1, -1)
                        .containsAll(known)
                        .hasSize(counts.size() + 1);
                assertThat(rows.contains(new Entry(1, 1, 0)))
                        .as("whether the shared row is unchanged")
                        .isEqualTo(counts.size() == 1);
                return;
            }
            assertThat(counts.values()).as("the numbers of rows of each writer").containsOnly(2L);
            List<Integer> later =
                    counts.keySet().stream().filter(writer -> writer > 1).toList();
            assertThat(counts.containsKey(1))
                    .as("whether the first rows are there")
                    .isEqualTo(kind != Kind.CREATE && (kind != Kind.OVERWRITE || later.isEmpty()));
            if (kind == Kind.REPLACE || kind == Kind.OVERWRITE) {
                assertThat(later).hasSizeBetween(Math.min(1, known.size()), 1);
            } else {
                assertThat(later).containsAll(known);
            }
        }

        @Override
        public void close() {
            cleanUp.run();
        }
    }

    private static Table rowsOf(Session session, int writer, int otherId, int day) {
        return Tables.in(session).of(List.of(new Entry(writer, writer, day), new Entry(otherId, writer, day)));
    }

    /** A merge also replaces the row with the id 1. */
    private static void write(Session session, Kind kind, String url, int writer) {
        TableWriter plain = rowsOf(session, writer, kind == Kind.MERGE ? 1 : -writer, 1)
                .named("job-" + writer)
                .write()
                .partitionBy("day");
        TableWriter chosen = switch (kind) {
            case CREATE, APPEND -> plain.append();
            case MERGE -> plain.merge("id");
            case REPLACE -> plain.replaceWhere("day = 1");
            case OVERWRITE -> plain.overwrite();
        };
        chosen.delta(url);
    }

    private static Sweep<Ledger> sweep(Callable<Ledger> world, Sweep.Program<Ledger> program) {
        return Sweep.of(world::call, program, (session, ledger) -> ledger.assertWhole(session))
                .withReader((session, ledger) -> {
                    ledger.assertWhole(session);
                    ledger.add(session, 3);
                })
                .withMaxRuns(RUNS);
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void aWriteCommitsOnceAndReadersSeeAllOfItOrNothing(Kind kind) {
        Sweeps.verify(sweep(() -> Ledger.onDisk(kind), (session, ledger) -> ledger.add(session, 2)));
    }

    @Test
    void aMergeInABucketCommitsOnce() throws IOException {
        try (MockS3 server = new MockS3()) {
            Sweeps.verify(sweep(
                    () -> new Ledger(Kind.MERGE, MockS3.BUCKET + "/" + UUID.randomUUID(), () -> {}),
                    (session, ledger) -> ledger.add(session, 2)));
        }
    }

    static boolean appendAndMaintain(String url) {
        write(Session.current(), Kind.APPEND, url, 2);
        write(Session.current(), Kind.APPEND, url, 4);
        DeltaTable table = DeltaTable.forPath(Tables.in(Session.current()), url);
        table.delete("writer = 4");
        write(Session.current(), Kind.APPEND, url, 5);
        table.compact();
        table.vacuum(Duration.ofDays(8));
        return true;
    }

    @Test
    void aWorkflowAppendsDeletesCompactsAndVacuums() {
        Sweeps.verify(sweep(() -> Ledger.onDisk(Kind.APPEND), (session, ledger) -> {
            session.compute(
                    "nightly",
                    Task.call(DeltaSweepsTest::appendAndMaintain, ledger.url).impure());
            ledger.confirmed.addAll(List.of(2, 5));
            assertThat(Tables.in(session).delta(ledger.url).toList(Entry.class))
                    .extracting(Entry::writer)
                    .doesNotContain(4);
        }));
    }
}
