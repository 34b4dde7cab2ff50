package io.akkord.table;

import static io.akkord.table.Exprs.col;
import static io.akkord.table.Exprs.sum;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphRejectedException;
import io.akkord.api.Results;
import io.akkord.api.Task;
import io.akkord.bag.Bags;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TableActionsTest extends WithTables {
    private static final AtomicInteger CALLS = new AtomicInteger();

    /** Forty rows in ten partitions, which count how often they are computed. */
    private Table counted() {
        CALLS.set(0);
        List<Task<List<Person>>> partitions = IntStream.range(0, 10)
                .mapToObj(i -> Task.call(TableActionsTest::four, 4 * i))
                .toList();
        return tables.of(Bags.in(session).fromPartitions(partitions), Person.class)
                .select("id");
    }

    static List<Person> four(int first) {
        CALLS.incrementAndGet();
        return IntStream.range(first, first + 4)
                .mapToObj(id -> new Person(id, ""))
                .toList();
    }

    @Test
    void theHeadReadsOnlyAsFarAsItMust() {
        assertThat(counted().head(2)).hasToString("[{id=0}, {id=1}]");
        assertThat(CALLS).hasValue(1);
        assertThat(counted().where("id > 10").head(2)).hasToString("[{id=11}, {id=12}]");
        assertThat(CALLS).hasValue(5);
        assertThat(counted().orderBy("id desc").head(30)).hasSize(30).first().hasToString("{id=39}");
        assertThat(CALLS).hasValue(10);
    }

    @Test
    void aTextSaysWhatItLeavesOut() {
        Table table =
                tables.sql("from (values ('\u6771\u4eac', 5), (e'a\\nb', 1000), (repeat('x', 99), null)) t(city, n)");

        assertThat(table.toText(2).lines())
                .containsExactly(
                        "city     n",
                        "----  ----",
                        "\u6771\u4eac     5",
                        "a\\nb  1000",
                        "(the first 2 rows; there are more)");
        assertThat(table.toText(3)).endsWith("x...  NULL\n(3 rows; long values are truncated)");
    }

    @Test
    void tooLargeAResultIsRefusedAndCanBeStreamed() {
        Table many = Tables.in(session).withResultBytes(10_000).sql("from range(500003)");

        assertRefused(many::rows, "10,000 bytes", "stream()");
        assertRefused(
                () -> tables.withResultBytes(1000).sql("from {0}", counted()).rows(), "1,000 bytes");
        try (Stream<Long> all = many.stream(Long.class)) {
            assertThat(Arrays.mismatch(
                            all.mapToLong(n -> n).toArray(),
                            LongStream.range(0, 500_003).toArray()))
                    .isEqualTo(-1);
        }
        assertThat(Results.await(session.graphs()))
                .noneMatch(graph -> graph.id().value().startsWith("table-"));
    }

    @Test
    void cachedRowsAreComputedOnceAndGoWhenClosed() {
        CachedTable cached = counted().named("ids").cache();

        assertThat(lines(cached.join(cached, "id").agg(sum("id")))).containsExactly("780");
        assertThat(CALLS).hasValue(10);
        assertThat(counted().named("ids").cache().count()).isEqualTo(40);
        assertThat(CALLS).hasValue(0);
        cached.close();
        assertRefused(cached::rows, "published.ids");
        assertThat(people.named("ids").cache().count()).isEqualTo(3);
    }

    @Test
    void aNamedActionRunsOnce() {
        assertThat(counted().where(col("id").in(Set.of(1, 2))).named("two").count())
                .isEqualTo(2);
        assertThat(counted().where(col("id").in(2, 1)).named("two").count()).isEqualTo(2);
        assertThat(CALLS).hasValue(0);
        assertThatThrownBy(() -> people.named("two").count()).isInstanceOf(GraphRejectedException.class);
    }

    @Test
    void anActionCanBeTheInputOfATask() {
        assertThat(session.<String>compute(Task.combine(
                        (rows, count) -> rows.get(0).getString("name") + count,
                        people.tasks().rows(),
                        orders.tasks().count())))
                .isEqualTo("Ada5");
    }
}
