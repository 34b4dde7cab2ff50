package io.akkord.table.internal.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.table.internal.query.Oracle.Layout;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Others than the usual ones by {@code -Dqueries.first=1000 -Dqueries=5000}. */
class RandomQueriesTest {
    private static Oracle oracle;

    @BeforeAll
    static void makeTables() throws Exception {
        oracle = new Oracle();
        oracle.add("t1", RandomQueries.table(1, 30));
        oracle.add("t2", RandomQueries.table(2, 14));
        oracle.add("t3", RandomQueries.table(3, 2));
    }

    @AfterAll
    static void close() throws Exception {
        oracle.close();
    }

    @TestFactory
    Stream<DynamicTest> generatedQueriesGiveTheRowsOfPlainDuckDbWhateverThePlannerIsTold() {
        return IntStream.iterate(Integer.getInteger("queries.first", 0), seed -> seed + 1)
                .limit(Integer.getInteger("queries", 20))
                .mapToObj(seed -> DynamicTest.dynamicTest(
                        "seed " + seed, () -> compare(new RandomQueries(new Random(seed * 7919L)))));
    }

    private static void compare(RandomQueries random) throws Exception {
        String query = random.query(random.any(List.of(1, 1, 2)));
        Layout layout = new Layout(
                random.any(List.of(2, 3)),
                random.any(List.of(1L, 400L, 900L, 2000L)),
                random.any(List.of(0L, 0L, 0L, 1L)),
                random.any(List.of(true, false)));
        boolean sorted = random.any(List.of(true, false, false));
        oracle.compare(query, Layout.WHOLE, false);
        assertThat(oracle.compare(sorted ? random.sorted(query) : query, layout, sorted))
                .as(query)
                .doesNotContain("is one task");
    }
}
