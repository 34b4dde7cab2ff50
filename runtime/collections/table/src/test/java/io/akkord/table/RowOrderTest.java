package io.akkord.table;

import static io.akkord.table.Exprs.by;
import static io.akkord.table.Exprs.lag;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RowOrderTest extends WithTables {
    record Sale(long day, long shop, long sold) {}

    private final Tables divided = tables.withPartitionBytes(8000);
    private final Table sales = divided.of(LongStream.range(0, 600)
            .mapToObj(day -> new Sale(day, day % 50, day * 37 % 101))
            .toList());
    private final Table lagged = sales.orderBy("day desc")
            .with("before", lag("sold", 1).over(by("shop").orderBy("day")));

    @Test
    void aWindowKeepsTheLastSort() {
        assertThat(lagged.head(1).getFirst().getLong("day")).isEqualTo(599);
        assertThat(lines(lagged.dropDuplicates("shop").where("shop = 0").select("day")))
                .containsExactly("550");
    }

    @Test
    void anOperationThatRunsAsDuckDbWroteItGetsItsRowsInOrder() {
        Table ranked = tables.withPartitionBytes(1 << 20)
                .sql("select i, rank() over (order by i desc) as place from range(5) t(i)");

        assertThat(lines(ranked.unionAll(ranked).limit(2))).containsExactly("0 5", "1 4");
        assertThat(lines(ranked.where("place > 0")
                        .with("word", "'a' collate nocase")
                        .limit(2)))
                .containsExactly("0 5 a", "1 4 a");
    }

    @Test
    void aQueryThatCannotSeeTheOrderDoesNotRestoreIt() {
        assertThat(lagged.explain()).contains("create_sort_key");
        assertThat(lagged.agg(Exprs.sum("before")).explain()).doesNotContain("create_sort_key");
        assertThat(sales.orderBy("day")
                        .with("all", Exprs.max("sold").over(by("shop")))
                        .join(sales.select("day"), "day")
                        .agg(Exprs.sum("all"))
                        .explain())
                .doesNotContain("row_number", "ORDER BY");
    }

    @Test
    void rowsReturnToTheirPartitionsWithoutASampleAndStayInRangesThatFit() {
        Table moved = sales.with("before", lag("sold", 1).over(by("shop").orderBy("sold")));
        Table sorted = divided.sql("select *, lag(day) over (order by sold) from {0}", sales.orderBy("sold"));

        assertThat(moved.explain()).contains(">> 40").doesNotContain("SAMPLE");
        assertThat(moved.rows()).map(row -> row.getLong("day")).hasSize(600).isSorted();
        assertThat(sorted.explain()).containsOnlyOnce("SAMPLE");
        assertThat(sorted.rows())
                .map(row -> 600 * row.getLong("sold") + row.getLong("day"))
                .hasSize(600)
                .isSorted();
    }

    @Test
    void theOrderDecidesTheTiesOfAWindowWhoseRowsAreOnlyAggregated() {

        assertThat(lines(divided.sql(
                        "select count_if(d < day), count_if(d > day) from (select day, lag(day) over (partition by shop, sold % 2 order by shop) d from {0})",
                        sales)))
                .containsExactly("500 0");
        assertThat(lines(divided.sql(
                        "select max(day) from (from {0} qualify row_number() over (partition by shop order by shop + 1) <= 2)",
                        sales)))
                .containsExactly("99");
    }

    @Test
    void subqueriesAndListsKeepTheOrderOfTheRowsThatTheyFilterOrExtend() {
        Table table = divided.sql("""
                select day, unnest([1, 2]) as n, (select max(sold) from {0}) as most from {1}
                where day in (select sold from {0}) and before is not null""", sales, lagged);
        try (Stream<Row> rows = table.stream()) {
            assertThat(rows.map(row -> 10 * row.getLong("day") - row.getLong("n"))
                            .toList()
                            .reversed())
                    .hasSize(102)
                    .isSorted();
        }
    }

    @Test
    void aRandomColumnHasOneValueForEachRowWhicheverQueryReadsIt() {
        Table drawn = sales.join(sales.groupBy("shop").count(), "shop")
                .select(Exprs.col("day"), Exprs.expr("random() as r"), Exprs.expr("random() as s"));
        List<Row> all = drawn.rows();
        assertThat(all.stream().flatMap(row -> Stream.of(row.getDouble("r"), row.getDouble("s"))))
                .doesNotHaveDuplicates()
                .allMatch(value -> value >= 0 && value < 1);
        assertThat(drawn.where("s >= 0.8 and day > 100").select("day").toList(Long.class))
                .hasSizeBetween(40, 180)
                .isEqualTo(all.stream()
                        .filter(row -> row.getDouble("s") >= 0.8 && row.getLong("day") > 100)
                        .map(row -> row.getLong("day"))
                        .toList());
        assertThat(tables.withPartitionBytes(1 << 20).sql("from {0}", drawn).rows())
                .isEqualTo(all);
    }

    @Test
    void aRandomFilterOrShuffleIsTheSameInEachQueryButNotInAnotherTable() {
        Table shuffled =
                sales.where("random() < 0.5").orderBy(Exprs.expr("random()").asc());
        List<Long> days = shuffled.select("day").toList(Long.class);
        assertThat(shuffled.select("shop").toList(Long.class))
                .isEqualTo(days.stream().map(day -> day % 50).toList());
        assertThat(sales.where("random() < 0.5").select("day").toList(Long.class))
                .isNotEqualTo(days.stream().sorted().toList());
    }

    @Test
    void aCallThatStandsForSeveralValuesStillDrawsEachOfThem() {
        Row row = tables.sql("""
                select list_unique([random() for i in range(9)]) as listed, count(distinct r) as unnested
                from (select unnest(range(9)), random() r)""").rows().getFirst();
        assertThat(List.of(row.getLong("listed"), row.getLong("unnested"))).containsOnly(9L);
    }

    @Test
    void randomValuesSurviveANewColumnOfTheSource(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("a.csv"), "a\n1\n2\n");
        Table drawn = tables.csv(file.toString()).with("r", "random()").select("r");
        List<Double> values = drawn.toList(Double.class);
        Files.writeString(file, "a,b\n1,3\n2,4\n");
        assertThat(drawn.toList(Double.class)).isEqualTo(values);
    }

    @Test
    void aRestartedProgramContinuesWithTheRandomValuesOfItsJob() {
        List<Row> training =
                sales.with("r", "random()").where("r < 0.8").named("training").rows();
        Table again = sales.with("r", "random()");
        assertThat(again.where("r < 0.8").named("training").rows()).isEqualTo(training);
        assertThat(again.where("r < 0.8").rows()).isEqualTo(training);
    }
}
