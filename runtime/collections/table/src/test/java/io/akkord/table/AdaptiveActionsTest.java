package io.akkord.table;

import static io.akkord.table.Exprs.col;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdaptiveActionsTest extends WithTables {
    record Item(long n) {}

    private static final List<Long> EVEN =
            LongStream.range(0, 30).mapToObj(n -> 2 * n).toList();

    @TempDir
    Path folder;

    private Table adaptive() {
        long factor = EVEN.get(1);
        Table items = tables.of(LongStream.range(0, 30).mapToObj(Item::new).toList());
        Table joined = tables.sql(
                "select a.n from t a, t b, t c where a.n = b.n and b.n + a.n = 2 * c.n and b.n * 0 = 0",
                Map.of("t", items));
        return joined.with(
                "n", tables.function(Long.class, Long.class, n -> n * factor).apply(col("n")));
    }

    @Test
    void anAdaptiveQueryIsFetchedStreamedAndCached() {
        assertThat(adaptive().explain()).contains("planned again");
        assertThat(adaptive().toList(Long.class)).containsExactlyInAnyOrderElementsOf(EVEN);
        assertThat(adaptive().head(3)).hasSize(3);
        try (Stream<Long> streamed = adaptive().stream(Long.class);
                CachedTable cached = adaptive().cache()) {
            assertThat(streamed).containsExactlyInAnyOrderElementsOf(EVEN);
            assertThat(tables.sql("from t a join t b using (n) join t c using (n)", Map.of("t", cached))
                            .count())
                    .isEqualTo(30);
        }
    }

    @Test
    void anAdaptiveQueryIsWrittenToAFolderOrToOneFile() {
        adaptive().write().parquet(folder + "/all");
        adaptive().write().file(folder + "/one.parquet");
        adaptive().write().file(folder + "/one.csv");

        for (String name : List.of("all", "one.parquet", "one.csv")) {
            assertThat(tables.sql("from '" + folder.resolve(name) + "'").toList(Long.class))
                    .containsExactlyInAnyOrderElementsOf(EVEN);
        }
    }

    @Test
    void anAnalysisShowsRealRowsBytesAndTimes() {
        assertThat(orders.where(col("price").gt(45)).explainAnalyze())
                .containsPattern("output: 3 rows in [\\d,]+ bytes\\s+time: [\\d,]+ ms");
        assertThat(adaptive().explainAnalyze())
                .contains("output: 30 rows", "largest task")
                .doesNotContain("planned again");
    }

    @Test
    void aJoinDoesNotReadTheFoldersForWhichItsSmallSideHasNoKey() throws IOException {
        for (int day = 1; day <= 8; day++) {
            Files.writeString(
                    Files.createDirectories(folder.resolve("day=" + day)).resolve("a.csv"), "n\n" + "1\n".repeat(60));
        }
        Map<String, Table> both = Map.of("sales", tables.csv(folder.toString()), "people", people);
        String join = "select sum(n) from sales %s join (from people where name = 'Bo') on day = id";
        Task<List<Row>> inner =
                tables.sql(join.formatted("inner"), both).tasks().rows();
        assertThat(lines(tables.sql(join.formatted("left"), both))).containsExactly("480");
        assertThat(lines(tables.sql(join.formatted("anti"), both))).containsExactly("420");

        Files.delete(folder.resolve("day=5/a.csv"));

        assertThat(session.compute(inner).get(0).values()).hasToString("[60]");
    }
}
