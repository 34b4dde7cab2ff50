package io.akkord.table.internal.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.table.internal.query.Oracle.Layout;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Operators that look at a whole table give the rows of plain DuckDB, without a task that reads the whole table. */
class SpreadTest {
    private static final long ROWS = 4800;
    private static final Layout LAYOUT = new Layout(3, 6000, 0, true);
    private static Oracle oracle;

    @BeforeAll
    static void makeTable() throws Exception {
        oracle = new Oracle();
        oracle.addWithStatistics("sales", """
                SELECT i id, nullif(i % 4, 3)::INT g, i * 7919 % 1000 k, nullif(i % 11, 0) n, 'name ' || i % 701 s,
                  (i % 97 / 8)::DECIMAL(9, 3) d, if(i % 50 < 5, ['nan', '-inf', NULL, -0.0::DOUBLE, 0][1 + i % 50], i % 333 - 99) x
                FROM range(?) t(i)""".replace("?", Long.toString(ROWS)));
    }

    @AfterAll
    static void close() throws Exception {
        oracle.close();
    }

    @TestFactory
    Stream<DynamicTest> eachOperatorIsSpreadAndGivesTheRowsOfPlainDuckDb() throws IOException {
        return DialectTest.queries("spread.sql").map(sql -> DynamicTest.dynamicTest(sql, () -> check(sql)));
    }

    private static void check(String sql) throws Exception {
        String plan = oracle.compare(sql, LAYOUT, sql.contains("-- in order"));
        long mostReadWhole = found("is all of (sales|stage \\d+)", plan)
                .filter(input -> stages(plan)
                        .noneMatch(stage -> stage.startsWith(input + ":") && stage.contains("USING SAMPLE reservoir")))
                .mapToLong(input -> input.equals("sales") ? ROWS : rowsOf(input, plan))
                .max()
                .orElse(0);

        assertThat(plan).containsPattern("stage \\d+: \\d+ tasks");
        assertThat(plan.contains("is one task")).as("%s", plan).isEqualTo(sql.contains("-- one task"));
        assertThat(mostReadWhole > ROWS / 3).as("%s", plan).isEqualTo(sql.contains("-- gathers"));
        if (sql.contains("-- reduced")) {
            assertThat(rowsOf("stage 1", plan)).as("%s", plan).isLessThan(ROWS / 10);
        }
    }

    private static Stream<String> stages(String plan) {
        return Stream.of(plan.split("\n(?=stage \\d+:)"));
    }

    private static long rowsOf(String stage, String plan) {
        return Long.parseLong(found(stage + ": .*? about ([\\d,]+) row", plan)
                .findFirst()
                .orElseThrow()
                .replace(",", ""));
    }

    private static Stream<String> found(String pattern, String plan) {
        return Pattern.compile(pattern).matcher(plan).results().map(match -> match.group(1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select count(distinct k), count(distinct s), median(d) from sales",
                "select g, k, sum(d) from sales group by rollup (g, k)",
                "select sum(d) over (), lag(k) over (order by id), rank() over (order by k) from sales",
                "select count(*) from (from sales using sample 10 percent (reservoir, 1))",
                "select a.id, a.id in (select k from sales) from sales a asof join sales b on a.id > b.id"
            })
    void aSmallTableNeedsAtMostTwoStages(String sql) throws Exception {
        assertThat(oracle.compare(sql, Layout.BROADCASTS, false)).doesNotContain("stage 3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"10 percent (bernoulli, %d)", "reservoir(20 rows) repeatable (%d)", "30 percent (reservoir, %d)"
            })
    void aSampleDependsOnItsSeedAlone(String clause) throws Exception {
        String sql = "select id from sales using sample " + clause;
        assertThat(rows(sql.formatted(1))).isEqualTo(rows(sql.formatted(1))).isNotEqualTo(rows(sql.formatted(2)));
    }

    @Test
    void aStageThatDecidesTiesOrDrawsRowsIsKeptDurably() throws Exception {
        for (String sql : List.of(
                "select lag(id) over (order by n) from sales",
                "select id, row_number() over (order by n) r from sales",
                "from sales qualify row_number() over (partition by g order by n) = 1",
                "from sales using sample 10 rows")) {
            assertThat(stages(plan(sql).explain()))
                    .filteredOn(stage -> stage.matches("(?s).*(row_number\\(\\) OVER \\([^)]|random\\().*"))
                    .isNotEmpty()
                    .allMatch(stage -> stage.contains("kept durably"));
        }
        assertThat(stages(plan("select k, row_number() over () r from (select distinct k, s from sales)")
                        .explain()))
                .filteredOn(stage -> stage.contains("row_number()"))
                .isNotEmpty()
                .allMatch(stage -> stage.contains("kept durably"));
    }

    private static List<String> rows(String sql) throws Exception {
        return oracle.rows(plan(sql));
    }

    private static Query plan(String sql) throws Exception {
        return oracle.plan(oracle.select(sql, LAYOUT), LAYOUT);
    }
}
