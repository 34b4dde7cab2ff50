package io.akkord.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.storage.StoredFile;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LayoutsTest extends WithTables {
    @TempDir
    Path directory;

    private String at(String name) {
        return directory.resolve(name).toString();
    }

    /** Returns 6,000 rows with ascending numbers {@code i}, in about twelve partitions. */
    private Table sales(String shop) {
        tables.sql("select i, " + shop + " as shop from range(6000) t(i)")
                .write()
                .file(at("sales.csv"));
        return tables.withPartitionBytes(4000).csv(at("sales.csv"));
    }

    private List<String> ofOutput(String query) {
        return lines(
                Tables.in(session).sql(query.replace("OUT", "read_parquet('" + at("out") + "', filename = true)")));
    }

    private List<String> partitionsOf(Table table, String aggregate) {
        table.write().overwrite().parquet(at("out"));
        return ofOutput("select " + aggregate + " from OUT group by filename order by all");
    }

    @Test
    void aPartitionedWriteMakesAboutOneFileForEachValue() {
        List<StoredFile> files =
                sales("hash(i) % 30").write().partitionBy("shop").parquet(at("out"));

        assertThat(files).hasSizeBetween(30, 34);
        assertThat(ofOutput("select count(*), sum(i), bool_and(shop = hash(i::bigint) % 30) from OUT"))
                .containsExactly("6000 17997000 true");
    }

    @Test
    void aLargeValueIsDividedAmongTasksAndItsRowsKeepTheirOrder() {
        List<StoredFile> files = sales("if(i % 10 = 0, i % 7, null)")
                .orderBy("i desc")
                .write()
                .partitionBy("shop")
                .parquet(at("out"));

        assertThat(files).filteredOn(file -> file.url().contains("HIVE")).hasSizeBetween(4, 24);
        assertThat(files).filteredOn(file -> !file.url().contains("HIVE")).hasSize(7);
        assertThat(Tables.in(session)
                        .parquet(at("out"))
                        .where("shop is null")
                        .select("i")
                        .toList(Long.class))
                .hasSize(5400)
                .isSortedAccordingTo((one, other) -> Long.compare(other, one));
    }

    @Test
    void aSourceIsShuffledOnlyIfItsOutermostFoldersAreNotTheKeys() {
        orders.write().partitionBy("day", "status").parquet(at("in"));
        Table in = tables.parquet(at("in"));

        assertThat(Layouts.forPartitionedWrite(in, List.of("day")).explain()).doesNotContainIgnoringCase("stage 2");
        assertThat(Layouts.forPartitionedWrite(in, List.of("status")).explain()).containsIgnoringCase("stage 2");
    }

    @Test
    void aNamedWriteThatWasPlannedWithoutALayoutIsResumed() {
        Table named = orders.named("begun-earlier");
        named.plan();

        assertThat(named.write().partitionBy("day").parquet(at("out"))).isNotEmpty();
        assertThat(ofOutput("select count(*) from OUT")).containsExactly("5");
    }

    @Test
    void repartitionDealsTheRowsOutEvenly() {
        Table one = tables.sql("select 7 as n from range(10)");

        assertThat(partitionsOf(one.repartition(4), "count(*)")).containsExactly("2", "2", "3", "3");
        assertThat(partitionsOf(orders.repartition(1), "count(*)")).containsExactly("5");
        assertThat(orders.repartition(3).where("price > 45").rows())
                .containsExactlyInAnyOrderElementsOf(orders.where("price > 45").rows());
        assertThat(one.with("k", "1").repartition(2).write().partitionBy("k").parquet(at("chosen")))
                .hasSize(2);
    }

    @Test
    void repartitionByColumnsKeepsEqualValuesTogether() {
        Table sales = sales("nullif(i % 30, 0)");

        for (Table table : List.of(sales.repartition("SHOP"), sales.repartition(3, "shop"))) {
            assertThat(partitionsOf(table, "count(*)")).hasSizeGreaterThan(1);
            assertThat(ofOutput("select count(distinct (shop, filename)), count(*) from OUT"))
                    .containsExactly("30 6000");
        }
        assertThat(ofOutput("select count(distinct filename) from OUT")).containsExactly("3");
    }

    @Test
    void repartitionNamesWhatItCannotDo() {
        assertRefused(() -> orders.repartition("shop").count(), "shop", "customer");
        assertThatThrownBy(() -> orders.repartition(0)).hasMessageContaining("between 1 and 1024");
        assertThatThrownBy(orders::repartition).hasMessageContaining("at least one column");
    }
}
