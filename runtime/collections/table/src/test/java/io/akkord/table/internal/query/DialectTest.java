package io.akkord.table.internal.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.table.internal.query.Oracle.Layout;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Written queries give what plain DuckDB gives, however their tables are divided. */
class DialectTest {
    /** An aggregation, a join with a limit, a semi-join, many joins, an outer join, a view, a correlation, an anti-join. */
    private static final List<Integer> TYPICAL_OF_TPCH = List.of(1, 3, 4, 5, 13, 15, 17, 22);

    private static Oracle oracle;

    @BeforeAll
    static void makeTables() throws Exception {
        oracle = new Oracle();
        oracle.addTpch(0.002);
    }

    @AfterAll
    static void close() throws Exception {
        oracle.close();
    }

    @TestFactory
    Stream<DynamicTest> eachConstructGivesTheRowsOfPlainDuckDb() throws IOException {
        return queries("dialect.sql")
                .map(sql -> DynamicTest.dynamicTest(sql, () -> compare(sql, !sql.contains("-- any order"))));
    }

    @TestFactory
    Stream<DynamicTest> typicalQueriesOfTpchGiveTheRowsOfPlainDuckDb() {
        return tpch(TYPICAL_OF_TPCH.stream());
    }

    @TestFactory
    @Tag("release")
    Stream<DynamicTest> theOtherQueriesOfTpchGiveTheRowsOfPlainDuckDb() {
        return tpch(IntStream.rangeClosed(1, 22).boxed().filter(number -> !TYPICAL_OF_TPCH.contains(number)));
    }

    private static Stream<DynamicTest> tpch(Stream<Integer> numbers) {
        return numbers.map(number -> DynamicTest.dynamicTest(
                "query " + number,
                () -> compare(
                        text("/io/trino/tpch/queries/q" + number + ".sql")
                                .replaceFirst("(?s)CREATE OR REPLACE VIEW (\\w+) AS(.*?);", "WITH $1 AS ($2)")
                                .replace(";", ""),
                        true)));
    }

    private static void compare(String sql, boolean inOrder) throws Exception {
        for (Layout layout : List.of(Layout.WHOLE, Layout.BROADCASTS, Layout.EXCHANGES)) {
            String plan = oracle.compare(sql, layout, inOrder);
            assertThat(plan.contains("is one task")).as("%s%n%s", sql, plan).isEqualTo(sql.contains("-- one task"));
        }
    }

    static Stream<String> queries(String resource) throws IOException {
        return text(resource).lines().filter(line -> !line.isBlank() && !line.startsWith("--"));
    }

    private static String text(String resource) throws IOException {
        try (InputStream in = DialectTest.class.getResourceAsStream(resource)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
