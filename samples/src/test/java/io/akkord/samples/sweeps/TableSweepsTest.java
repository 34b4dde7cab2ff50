package io.akkord.samples.sweeps;

import static io.akkord.table.Exprs.col;
import static io.akkord.table.Exprs.sum;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Sweep;
import io.akkord.api.Session;
import io.akkord.storage.internal.testkit.MockS3;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

class TableSweepsTest {

    record CityRevenue(String city, double revenue) {}

    /** A table to which each run of a job adds a row. */
    private static final class Customers {
        final String url;
        final List<Long> confirmed = new ArrayList<>(List.of(0L));
        long lastId;

        Customers(MockS3 server, String folder) {
            url = MockS3.BUCKET + "/" + folder;
            server.put(folder + "/first.csv", "id\n0\n".getBytes(UTF_8));
        }
    }

    /** A table of two days. Each run of a job adds a row to the second, in a new subdirectory. */
    private static final class Days implements AutoCloseable {
        final String url;
        final Runnable cleanUp;
        final List<Long> confirmed = new ArrayList<>(List.of(-1L, 0L));
        long lastId;

        Days(String url, Runnable cleanUp) {
            this.url = url;
            this.cleanUp = cleanUp;
        }

        void assertWhole(Session session) {
            List<Long> expected = List.copyOf(confirmed);
            assertThat(numbers(Tables.in(session).sql("from '" + url + "/*/*/*.csv'"), "id"))
                    .as("the rows of both days")
                    .containsAll(expected)
                    .doesNotHaveDuplicates();
        }

        @Override
        public void close() {
            cleanUp.run();
        }
    }

    @Test
    void theTutorialWritesAllOfItsResultOrNothing() {
        Sweeps.verify(Sweep.of(
                        () -> new Disk()
                                .with("orders/january.csv", "city,quantity,price\nBerlin,2,3.50\nParis,1,8.00\n")
                                .with("orders/february.csv", "city,quantity,price\nBerlin,1,4.25\n"),
                        (session, disk) -> {
                            Tables.in(session)
                                    .csv(disk.at("orders/*.csv"))
                                    .groupBy("city")
                                    .agg(sum(col("quantity").times(col("price")))
                                            .as("revenue"))
                                    .write()
                                    .overwrite()
                                    .parquet(disk.at("revenue"));
                            assertRevenue(session, disk);
                        },
                        (session, disk) -> {
                            if (disk.has("revenue")) {
                                assertRevenue(session, disk);
                            }
                        })
                .withMaxRuns(8));
    }

    private static void assertRevenue(Session session, Disk disk) {
        assertThat(Tables.in(session)
                        .parquet(disk.at("revenue"))
                        .orderBy("revenue desc")
                        .toList(CityRevenue.class))
                .containsExactly(new CityRevenue("Berlin", 11.25), new CityRevenue("Paris", 8));
    }

    @Test
    void aReaderSeesTheOldOrTheNewRowsOfADayThatIsReplaced() {
        Sweeps.verify(Sweep.of(
                        () -> new Disk()
                                .with("sales/day=1/old.csv", "cents\n10\n")
                                .with("sales/day=2/old.csv", "cents\n20\n"),
                        (session, disk) -> Tables.in(session)
                                .sql("select 21 as cents")
                                .named("day-2")
                                .write()
                                .overwrite()
                                .csv(disk.at("sales/day=2")),
                        (session, disk) -> assertBothDays("the sales at the end", session, disk))
                .withReader((session, disk) ->
                        unlessOvertaken(() -> assertBothDays("the sales that a reader sees", session, disk)))
                .withMaxRuns(30));
    }

    /** A reader that a writer overtakes may fail, but must not get a wrong answer. */
    private static void unlessOvertaken(Runnable reader) {
        try {
            reader.run();
        } catch (TableException e) {
            if (!String.valueOf(e.getMessage()).contains("was changed or deleted")) {
                throw e;
            }
        }
    }

    @Test
    void ofJobsThatAddToOneDayOnADiskNoConfirmedRowIsLostAndNoReaderMissesADay() {
        Sweeps.verify(sweepOfDay(() -> {
            Disk disk = new Disk()
                    .with("sales/day=1/shop=0/old.csv", "id\n-1\n")
                    .with("sales/day=2/shop=0/old.csv", "id\n0\n");
            return new Days(disk.at("sales"), disk::close);
        }));
    }

    @Test
    void ofJobsThatAddToOneDayInABucketNoConfirmedRowIsLostAndNoReaderMissesADay() throws IOException {
        try (MockS3 server = new MockS3()) {
            Sweeps.verify(sweepOfDay(() -> {
                String folder = UUID.randomUUID().toString();
                server.put(folder + "/day=1/shop=0/old.csv", "id\n-1\n".getBytes(UTF_8));
                server.put(folder + "/day=2/shop=0/old.csv", "id\n0\n".getBytes(UTF_8));
                return new Days(MockS3.BUCKET + "/" + folder, () -> {});
            }));
        }
    }

    private static Sweep<Days> sweepOfDay(Callable<Days> world) {
        return Sweep.of(
                        world::call,
                        (session, days) -> {
                            long id = ++days.lastId;
                            Tables tables = Tables.in(session);
                            tables.csv(days.url + "/day=2")
                                    .unionAll(tables.sql("select " + id + "::bigint id, " + id + "::bigint shop"))
                                    .write()
                                    .overwrite()
                                    .partitionBy("shop")
                                    .csv(days.url + "/day=2");
                            days.confirmed.add(id);
                        },
                        (session, days) -> days.assertWhole(session))
                .withReader((session, days) -> unlessOvertaken(() -> days.assertWhole(session)))
                .withMaxRuns(12);
    }

    private static void assertBothDays(String what, Session session, Disk disk) {
        assertThat(numbers(Tables.in(session).csv(disk.at("sales")), "cents"))
                .as(what)
                .isIn(List.of(10L, 20L), List.of(10L, 21L));
    }

    @Test
    void jobsThatAddRowsToATableInABucketLoseNoConfirmedRow() throws IOException {
        try (MockS3 server = new MockS3()) {
            Sweeps.verify(Sweep.of(
                            () -> new Customers(server, UUID.randomUUID().toString()),
                            (session, customers) -> {
                                long id = ++customers.lastId;
                                Tables tables = Tables.in(session);
                                tables.csv(customers.url)
                                        .union(tables.sql("select " + id + "::bigint as id"))
                                        .write()
                                        .overwrite()
                                        .csv(customers.url);
                                customers.confirmed.add(id);
                            },
                            (session, customers) -> assertThat(
                                            numbers(Tables.in(session).csv(customers.url), "id"))
                                    .as("the customers")
                                    .containsAll(customers.confirmed)
                                    .doesNotHaveDuplicates())
                    .withMaxRuns(16));
        }
    }

    private static List<Long> numbers(Table table, String column) {
        return table.rows().stream().map(row -> row.getLong(column)).sorted().toList();
    }
}
