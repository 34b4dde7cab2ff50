package io.akkord.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Session;
import io.akkord.storage.internal.testkit.MockS3;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is fetched of Parquet files in a bucket, and that skipping the rest never changes an answer. */
class RemoteParquetTest extends WithTables {
    private static final long SEED = 20_261_228;
    private static final int GROUP = 2048;

    /** Each is a column's value for the row {@code i}, which mostly rises or falls with it. */
    private static final List<String> VALUES = List.of(
            "(i - 5000)::INTEGER",
            "(i * 400000)::UINTEGER",
            "((i - 5000) / 100)::DECIMAL(9,2)",
            "((5000 - i) / 7)::DECIMAL(30,4)",
            "CASE WHEN i = 3000 THEN 'NaN'::DOUBLE ELSE (i - 4096) / 10 END",
            "(i / 10)::FLOAT",
            "DATE '1969-12-28' + (i // 1000)::INTEGER",
            "TIMESTAMP '1969-12-29' + to_minutes(i)",
            "TIMESTAMPTZ '2026-01-01' + to_minutes(i)",
            "make_timestamp_ns(i * 1001)",
            "['a', 'z', 'é', '｡', '😀'][1 + i // 2048] || i",
            "i >= 4096",
            "CASE WHEN i // 2048 <> 2 AND i <> 5 THEN i END");

    @TempDir
    Path folder;

    private final Tables whole = Tables.in(session);
    private MockS3 bucket;

    @BeforeEach
    void start() throws IOException {
        bucket = new MockS3();
    }

    @AfterEach
    void stop() {
        bucket.close();
    }

    @Test
    void oneRowGroupOfFiftyCostsLessThanATwentiethOfTheFile() throws Exception {
        byte[] file = parquet(
                "SELECT DATE '2026-01-01' + (i // 8192)::INTEGER AS day, day + to_hours(1) AS time, 'k' || day AS key,"
                        + " i // 8192 / 2 AS half, hash(i) AS amount FROM range(50 * 8192) t(i)",
                8192);
        bucket.put("events.parquet", file);
        Map<String, Integer> rows = Map.of(
                "WHERE day = '2026-01-20'", 8192,
                "WHERE day IN ('1999-01-01', '2026-01-20', '2030-01-01')", 8192,
                "WHERE time::DATE = '2026-01-20'", 8192,
                "WHERE key LIKE 'k2026-01-20%'", 8192,
                "WHERE half BETWEEN 7.2 AND 7.7", 8192,
                "WHERE year(day) = 1999", 0,
                "LIMIT 5", 5);

        rows.forEach((clause, count) -> {
            bucket.resetCounts();
            assertThat(lines(whole.sql(
                            "SELECT count(amount % 2) FROM (FROM 's3://shop/events.parquet' " + clause + ")")))
                    .containsExactly(count.toString());
            assertThat(bucket.bytesRead()).as(clause).isLessThan(file.length / 20);
        });
    }

    @Test
    void oneDayOfAYearTakesFewRequestsAndTheWholeYearIsFetchedConcurrently(@TempDir Path scratch) throws Exception {
        byte[] file = parquet("SELECT 7 AS n", GROUP);
        LocalDate.of(2025, 1, 1)
                .datesUntil(LocalDate.of(2026, 1, 1))
                .forEach(day -> bucket.put("lake/sales/day=" + day + "/a.parquet", file));

        for (String condition : List.of("day = '2025-05-05'", "dayofyear(day) = 100")) {
            bucket.resetCounts();
            assertThat(lines(whole.sql("SELECT sum(n) FROM 's3://shop/lake/sales' WHERE " + condition)))
                    .containsExactly("7");
            assertThat(bucket.requests()).hasSizeLessThanOrEqualTo(20);
        }
        bucket.resetCounts();
        Table day = whole.parquet("s3://shop/lake/sales").where("day = '2025-05-05'");
        assertThat(whole.parquet("s3://shop/lake/sales")
                        .join(day, "n")
                        .where("day = '2025-05-06'")
                        .count())
                .isEqualTo(1);
        assertThat(bucket.requests())
                .as("a join checks its keys without all footers")
                .hasSizeLessThan(60);
        bucket.delayEachRequest(Duration.ofMillis(10));
        try (Session threads = sessionWithThreads(scratch)) {
            assertThat(Tables.in(threads).parquet("s3://shop/lake/sales").count())
                    .isEqualTo(365);
        }
        assertThat(bucket.mostRequestsAtOnce()).isGreaterThan(4);
    }

    @Test
    void rowGroupsAndPartitionsArePrunedInTheTimeZoneOfTheQuery() throws Exception {
        byte[] file = parquet(
                "SELECT TIMESTAMPTZ '2026-01-01 20:00:00+00' + to_days(i // 8192) AS time, hash(i) AS n FROM range(50 * 8192) t(i)",
                8192);
        bucket.put("events/day=2026-01-01/a.parquet", file);
        Table events = whole.withTimeZone(ZoneId.of("Asia/Tokyo")).parquet("s3://shop/events");

        assertThat(lines(events.where("time::DATE = '2026-01-20'").agg(Exprs.expr("count(n % 2)"))))
                .containsExactly("8192");
        assertThat(bucket.bytesRead()).isLessThan(file.length / 5);
        assertThat(events.where("day < TIMESTAMPTZ '2025-12-31 16:00:00+00'").count())
                .isEqualTo(50 * 8192);
    }

    @Test
    void typesThatHaveDriftedDoNotDependOnTheFilter() throws Exception {
        byte[] narrow = parquet("SELECT 1 AS n, NULL AS s", GROUP);
        IntStream.range(0, 30).forEach(k -> bucket.put("t/k=" + k * 3 + "/a.parquet", narrow));
        bucket.put("t/k=2/a.parquet", parquet("SELECT 2.5::DOUBLE AS n, 'x' AS s", GROUP));

        assertThat(lines(whole.sql("SELECT coalesce(s, '007'), typeof(n) FROM 's3://shop/t' WHERE k = 3")))
                .containsExactly("007 DOUBLE");
        assertThat(lines(whole.sql("SELECT n FROM 's3://shop/t' WHERE k = 2"))).containsExactly("2.5");
        assertThat(lines(whole.sql("SELECT k FROM 's3://shop/t' WHERE n * 2 = 5")))
                .containsExactly("2");
        assertThat(lines(whole.sql("SELECT upper(s) FROM 's3://shop/t' WHERE k = 2")))
                .containsExactly("X");
    }

    @Test
    void randomConditionsGiveTheRowsThatTheEngineFindsWithoutStatistics() throws Exception {
        String all = "SELECT i AS id, " + Sql.list(VALUES.size(), i -> VALUES.get(i) + " AS v" + i)
                + " FROM range(5 * 2048) t(i)";
        bucket.put("t.parquet", parquet(all, GROUP));
        List<String> shapes = List.of(
                "FROM t WHERE %s",
                "FROM t WHERE %s AND %s",
                "FROM t WHERE %s OR %s",
                "FROM t WHERE NOT (%s AND %s)",
                "FROM (FROM t LIMIT 3000 OFFSET 2000) WHERE %s",
                "FROM t WHERE %s LIMIT 10",
                "FROM t WHERE %s UNION ALL (FROM t LIMIT 2049)",
                "FROM (FROM t QUALIFY row_number() OVER (ORDER BY id) %% 3 = 0) WHERE %s",
                "SELECT id FROM (FROM t WHERE %s) ANTI JOIN (FROM t WHERE %s) USING (id)",
                "SELECT id, unnest(range(id // 4096)) FROM t LIMIT 9");
        Table remote = whole.parquet("s3://shop/t.parquet");
        Random random = new Random(SEED);
        try (Workspace oracle = Workspace.open()) {
            for (int round = 0; round < Integer.getInteger("rounds", 40); round++) {
                String rows = shapes.get(round % shapes.size()).formatted(condition(random), condition(random));
                String query = "SELECT concat(count(*), '/', sum(id)) FROM (" + rows + ")";

                assertThat(lines(whole.sql(query, Map.of("t", remote))))
                        .as("seed %d: %s", SEED, query)
                        .containsExactly(oracle.text("WITH t AS (" + all + ") " + query));
            }
        }
    }

    private static String condition(Random random) {
        int column = random.nextInt(VALUES.size());
        String value = VALUES.get(column);
        List<String> casts = value.contains("'a'")
                ? List.of("")
                : value.matches("(?i).*(date|timestamp).*")
                        ? List.of("", "::DATE", "::TIMESTAMP")
                        : List.of("", "", "::BIGINT", "::DOUBLE", "::VARCHAR");
        String cast = value.contains("NaN") ? "" : casts.get(random.nextInt(casts.size()));
        Supplier<String> atABorder = () -> "("
                + value.replaceAll(
                        "\\bi\\b", Math.max(0, random.nextInt(5) * GROUP + random.nextInt(3) - 1) + "::BIGINT")
                + ")" + cast;
        List<String> tests = List.of(
                "= %s",
                "<> %s",
                "< %s",
                "<= %s",
                "> %s",
                ">= %s",
                "IN (%s, %s)",
                "NOT IN (%s, %s)",
                "BETWEEN %s AND %s",
                "IS NULL",
                "IS NOT NULL");
        return "v" + column + cast + " "
                + tests.get(random.nextInt(tests.size())).formatted(atABorder.get(), atABorder.get());
    }

    private byte[] parquet(String select, int groupRows) throws Exception {
        Path file = folder.resolve("a.parquet");
        try (Workspace workspace = Workspace.open()) {
            workspace.execute("COPY (" + select + ") TO " + Sql.text(file) + " (ROW_GROUP_SIZE " + groupRows + ")");
        }
        return Files.readAllBytes(file);
    }
}
