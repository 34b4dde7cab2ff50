package io.akkord.table.internal.query;

import io.akkord.table.internal.query.Oracle.Layout;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Chains of joins over skewed keys, with estimates that are wrong in both directions, give the rows of plain DuckDB. */
class RandomJoinsTest {
    private static final List<String> KEYS = List.of("i", "hot", "clustered", "nulls");
    private static Oracle oracle;

    @BeforeAll
    static void makeTables() throws Exception {
        oracle = new Oracle();
        oracle.add(
                "facts",
                "SELECT i, if(i % 2 = 0, 3, i) hot, if(i < 50, 5, i + 20) clustered, if(i % 3 > 0, NULL, i) nulls FROM range(90) t(i)");
    }

    @AfterAll
    static void close() throws Exception {
        oracle.close();
    }

    static IntStream seeds() {
        return IntStream.range(0, 12);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void joinsThatAdaptLoseNoRowAndRepeatNone(int seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        String first = join(random, List.of("inner", "left", "right", "full"), "a", "b");
        String second = join(
                random, List.of("inner", "left", "right", "full", "semi", "anti"), any(random, List.of("a", "b")), "c");
        String sql = "select %s.%s, count(*), sum(a.i), sum(b.i) from %s a %s %s group by 1"
                .formatted(any(random, List.of("a", "b")), any(random, KEYS), table(random), first, second);

        oracle.compare(
                sql,
                new Layout(3, any(random, List.of(300L, 700L, 1200L)), any(random, List.of(0L, 0L, 5L, 5000L)), false),
                false);
    }

    private static String join(SplittableRandom random, List<String> kinds, String left, String right) {
        return "%s join %s %s on %s.%s %s %s.%s%s"
                .formatted(
                        any(random, kinds),
                        table(random),
                        right,
                        left,
                        any(random, KEYS),
                        any(random, List.of("=", "=", "is not distinct from")),
                        right,
                        any(random, KEYS),
                        random.nextInt(5) == 0 ? " and %s.i <= %s.i".formatted(left, right) : "");
    }

    private static String table(SplittableRandom random) {
        return any(
                random,
                List.of(
                        "facts",
                        "facts",
                        "facts",
                        "(from facts where i * 0 = 0)",
                        "(from facts where sign(i // 6) <> 1)"));
    }

    private static <T> T any(SplittableRandom random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
