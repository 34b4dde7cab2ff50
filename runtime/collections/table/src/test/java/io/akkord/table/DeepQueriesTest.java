package io.akkord.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeepQueriesTest extends WithTables {
    private static String steps(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> "s%d as (select x + 1 as x from s%d)".formatted(i + 1, i))
                .collect(Collectors.joining(
                        ", ", "with s0 as (select customer x from {0}), ", " select sum(x) from s" + count));
    }

    @Test
    void aChainOfWithEntriesThatOverflowsAnOrdinaryStackIsAnswered() {
        assertThat(lines(tables.sql(steps(300), orders))).containsExactly("1509");
    }

    @Test
    void aLongExpressionIsStillSpread() {
        Table sum = tables.sql("select sum(customer" + " + customer".repeat(399) + ") from {0}", orders);

        assertThat(sum.explain()).doesNotContain("is one task");
        assertThat(lines(sum)).containsExactly("3600");
    }

    @Test
    void aQueryBeyondTheLimitIsRefused() {
        assertRefused(() -> tables.sql(steps(1100), orders).rows(), "1,000 levels");
        assertRefused(() -> tables.sql("select 1" + " + 1".repeat(2000)).rows(), "1,000 levels");
        assertRefused(
                () -> tables.sql("from (".repeat(2000) + "select 1" + ")".repeat(2000))
                        .rows(),
                "1,000 levels");
    }
}
