package io.akkord.samples.sweeps;

import static io.akkord.table.Exprs.col;
import static io.akkord.table.Exprs.sum;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Sweep;
import io.akkord.api.Session;
import io.akkord.storage.testkit.MockS3;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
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

    @Test
    void theTutorialWritesAllOfItsResultOrNothing() {
        KnownFaults.assertExactlyFoundBy(
                "tables tutorial",
                Sweep.of(
                                () -> new Disk()
                                        .with(
                                                "orders/january.csv",
                                                "city,quantity,price\nBerlin,2,3.50\nParis,1,8.00\n")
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
        KnownFaults.assertExactlyFoundBy(
                "daily table",
                Sweep.of(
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
                        .withReader((session, disk) -> {
                            try {
                                assertBothDays("the sales that a reader sees", session, disk);
                            } catch (TableException e) {
                                // A reader that the writer overtakes may fail, but must not get a wrong answer.
                                if (!String.valueOf(e.getMessage()).contains("was changed or deleted")) {
                                    throw e;
                                }
                            }
                        })
                        .withMaxRuns(30));
    }

    private static void assertBothDays(String what, Session session, Disk disk) {
        assertThat(numbers(Tables.in(session).csv(disk.at("sales")), "cents"))
                .as(what)
                .isIn(List.of(10L, 20L), List.of(10L, 21L));
    }

    @Test
    void jobsThatAddRowsToATableInABucketLoseNoConfirmedRow() throws IOException {
        try (MockS3 server = new MockS3()) {
            KnownFaults.assertExactlyFoundBy(
                    "bucket table",
                    Sweep.of(
                                    () -> new Customers(
                                            server, UUID.randomUUID().toString()),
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
