package io.akkord.samples.tables;

import static io.akkord.samples.clicks.TestDatabase.MARIADB;
import static io.akkord.samples.clicks.TestDatabase.POSTGRESQL;
import static io.akkord.table.Exprs.expr;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.samples.clicks.TestDatabase;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The database's own answer to a query is the oracle for the same query over its rows. */
@Timeout(300)
class DatabaseTypesTest {
    private static final String REF = "00000000-0000-0000-0000-00000000000a";

    private static Session akkord;
    private static Tables tables;

    @BeforeAll
    static void start() throws Exception {
        akkord = Akkord.inline();
        tables = Tables.in(akkord);
        POSTGRESQL.execute("""
                CREATE TYPE "Mood" AS ENUM ('new', 'paid', 'gone');
                CREATE TABLE items (id int, code char(5), price numeric, rate numeric, till timestamptz, since timestamp,
                  last date, closes time, state "Mood", ref uuid);
                INSERT INTO items VALUES
                  (1, 'AB', 1999.99, 1.19, 'infinity', '-infinity', 'infinity', '24:00', 'paid', '%s'),
                  (2, ' A', 1e20, 1e-7, '2024-01-01Z', '2024-01-01', '2024-01-01', '10:00', 'gone', NULL),
                  (3, NULL, NULL, 2, '-infinity', 'infinity', '-infinity', NULL, 'new', NULL)""".formatted(REF));
    }

    @AfterAll
    static void stop() {
        akkord.close();
    }

    @Test
    void queriesOverPostgresGiveItsOwnAnswers() throws Exception {
        assertSameIds(
                POSTGRESQL,
                "items",
                "where code = 'AB'",
                "where code in ('x', 'AB   ') and 'AB ' >= code",
                "where length(code) = 2 and code || '.' = ' A.'",
                "join (select 'AB' as code) c using (code)",
                "where price * rate = 2379.9881",
                "where till > '2030-01-01' and since < '1900-01-01' and last = 'infinity'",
                "where not isfinite(till) and closes > '23:59:59.999999'",
                "where state > 'new' and state <> 'paid'",
                "order by state desc limit 1",
                "where ref = '" + REF.toUpperCase() + "'");
    }

    @ParameterizedTest
    @EnumSource
    void rowsThatMoveBetweenTheRangesOfASplitQueryAreReadOnce(TestDatabase database) throws Exception {
        database.execute(
                "CREATE TABLE moving (id int, place int); INSERT INTO moving VALUES (1, 1), (2, 2), (3, 3), (4, 9)");
        Table moving = tables.jdbc(
                database.url(), "SELECT * FROM moving", database.login().withSplitBy("place", 8));
        AtomicBoolean isRead = new AtomicBoolean();
        try (ExecutorService writer = Executors.newSingleThreadExecutor()) {
            Future<?> moves = writer.submit(() -> {
                while (!isRead.get()) {
                    database.execute("UPDATE moving SET place = 10 - place");
                }
                return true;
            });
            try {
                for (int read = 0; read < 3; read++) {
                    assertThat(moving.select("id").toList(Integer.class)).containsExactlyInAnyOrder(1, 2, 3, 4);
                }
            } finally {
                isRead.set(true);
            }
            moves.get();
        }
    }

    @Test
    void keysOfPostgresJoinTheirCounterparts() throws Exception {
        Table items = read(POSTGRESQL, "select * from items");

        assertThat(items.join(tables.sql("select {0}::uuid as ref", REF), "ref").count())
                .isOne();
        assertThat(items.join(tables.sql("select {0} as ref", REF), "ref").count())
                .isOne();
        assertThat(items.rename("code", "c").where("c = {0}", "AB ").count()).isOne();
        assertThatThrownBy(() -> items.with("code", expr("code || ' '"))
                        .where("code = 'AB '")
                        .count())
                .hasMessageContaining("char(n)");
    }

    @Test
    void infiniteTimesAreReadOnceByASplitQuery() throws Exception {
        for (String column : List.of("till", "last")) {
            assertThat(tables.jdbc(
                                    POSTGRESQL.url(),
                                    "select * from items",
                                    POSTGRESQL.login().withSplitBy(column, 3))
                            .count())
                    .isEqualTo(3);
        }
    }

    @Test
    void theFirstRowsAreAllThatTheDatabaseComputes() throws Exception {
        Table risky = read(
                POSTGRESQL, "select i, 'a'::char(2) c, round(1.0 / (30000 - i), 9) n from generate_series(1, 30000) i");

        assertThat(risky.head(2)).hasSize(2);
        assertThat(risky.select("c", "n").head(2)).hasSize(2);
    }

    @Test
    void queriesOverMariaDbGiveItsOwnAnswersOrFail() throws Exception {
        MARIADB.execute("CREATE TABLE kinds (id int, code char(5), made year, big bigint unsigned, flag tinyint(1),"
                + " took time, ref uuid); INSERT INTO kinds VALUES (1, 'AB', 2024, 18446744073709551615, 5, '25:00', '"
                + REF + "'), (2, 'C', 1999, 0, 1, '01:00', NULL)");
        Table kinds = read(MARIADB, "select * from kinds");

        assertSameIds(
                MARIADB,
                "kinds",
                "where code = 'AB  '",
                "where made = 2024",
                "where big > 9223372036854775807",
                "where ref = '" + REF.toUpperCase() + "'");
        assertThatThrownBy(kinds.select("flag")::rows).hasMessageContaining("does not fit into BOOLEAN");
        assertThatThrownBy(kinds.select("took")::rows).hasMessageContaining("does not fit into TIME");
    }

    private static void assertSameIds(TestDatabase database, String table, String... clauses) throws Exception {
        Map<String, Table> rows = Map.of(table, read(database, "select * from " + table));
        for (String clause : clauses) {
            String query = "select concat(id, '') from " + table + " " + clause;
            assertThat(tables.sql(query, rows).toList(String.class))
                    .as(clause)
                    .isNotEmpty()
                    .containsExactlyInAnyOrderElementsOf(database.query(query));
        }
    }

    private static Table read(TestDatabase database, String query) throws Exception {
        return tables.jdbc(database.url(), query, database.login());
    }
}
