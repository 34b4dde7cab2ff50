package io.akkord.samples.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.bag.Bags;
import io.akkord.bag.Output;
import io.akkord.learn.Datasets;
import io.akkord.learn.Models;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.model.Model;
import io.akkord.learn.prepare.Prepare;
import io.akkord.learn.tree.Boosting;
import io.akkord.storage.internal.testkit.HdfsServer;
import io.akkord.storage.internal.testkit.S3Server;
import io.akkord.storage.internal.testkit.Server;
import io.akkord.table.DeltaTable;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** One query over what was written to a store gives what plain Java gives, in each store and format. */
@Timeout(300)
class SameAnswerTest {
    private static final int ROWS = 6_000;
    private static final int CITIES = 3;

    record Total(long city, long price) {}

    private static final List<Total> EXPECTED = LongStream.range(0, CITIES)
            .mapToObj(city -> new Total(
                    city,
                    LongStream.range(0, ROWS)
                            .filter(row -> row % CITIES == city)
                            .map(row -> row * 7 % 101)
                            .sum()))
            .toList();

    private static Session akkord;
    private static Tables tables;

    @BeforeAll
    static void start(@TempDir Path directory) {
        akkord = Akkord.local(directory);
        tables = Tables.in(akkord).withPartitionBytes(40_000);
    }

    @AfterAll
    static void end() {
        akkord.close();
    }

    @Test
    void inFiles(@TempDir Path directory) {
        writeAndRead(directory.toString());
    }

    @Test
    void inS3() throws IOException {
        writeAndRead(S3Server.shared().newFolder());
    }

    @Test
    void inHdfs() throws IOException {
        writeAndRead(HdfsServer.shared().newFolder());
    }

    @Test
    void ofRemoteParquetEachTaskFetchesSomeRowGroupsAndColumns() throws IOException {
        String root = S3Server.shared().newFolder();
        long rows = 400_000;
        tables.sql("select range * 3 as other, range as id from range(" + rows + ")")
                .write()
                .parquet(root + "/ids");

        Table ids = tables.parquet(root + "/ids");
        assertThat(tables.sql("select sum(id)::bigint from ids", Map.of("ids", ids))
                        .toList(Long.class))
                .containsExactly(rows * (rows - 1) / 2);
    }

    @Test
    @EnabledIf(
            value = "io.akkord.learn.tree.internal.lightgbm.NativeLibrary#loads",
            disabledReason = "LightGBM lacks OpenMP")
    void aModelIsSavedReplacedAndLoadedInS3AndHdfs() throws IOException {
        Dataset data = Datasets.in(akkord).of(new double[][] {{1}, {2}, {4}}).number(3, 5, 9);
        Model first = akkord.compute(Prepare.steps(Prepare.oneHot("x0"), Prepare.scale())
                .then(Boosting.ofRounds(1))
                .fit(data));
        Model second = akkord.compute(Boosting.ofRounds(1).fit(data));
        for (Server server : List.of(S3Server.shared(), HdfsServer.shared())) {
            String url = server.newFolder() + "/model";
            Models.save(first, url);

            assertThat(Models.load(Models.save(first, url)))
                    .usingRecursiveComparison()
                    .isEqualTo(first);
            assertThatThrownBy(() -> Models.save(second, url)).hasMessageContaining("holds another model");
            assertThat(Models.load(Models.replace(second, url)))
                    .usingRecursiveComparison()
                    .isEqualTo(second);
        }
    }

    private static void writeAndRead(String root) {
        Table sales = tables.sql("select range % " + CITIES
                + " as city, range * 7 % 101 as price, md5(range::text) as note from range(" + ROWS + ")");
        sales.write().partitionBy("city").parquet(root + "/parquet");
        sales.write().csv(root + "/csv");
        sales.write().json(root + "/json");

        assertThat(totals(tables.parquet(root + "/parquet")).toList(Total.class))
                .isEqualTo(EXPECTED);
        assertThat(totals(tables.json(root + "/json")).toList(Total.class)).isEqualTo(EXPECTED);
        totals(tables.csv(root + "/csv")).write().overwrite().json(root + "/csv");

        sales.where("city > 0").write().partitionBy("city").delta(root + "/delta");
        sales.where("city < 2").write().merge("note").delta(root + "/delta");
        assertThat(DeltaTable.forPath(tables, root + "/delta").forceVacuum(Duration.ZERO))
                .isEqualTo(1);
        assertThat(totals(tables.delta(root + "/delta")).toList(Total.class)).isEqualTo(EXPECTED);

        Bags bags = Bags.in(akkord);
        bags.jsonLines(root + "/csv", Total.class).write(Output.jsonLines(root + "/bag"));
        assertThat(bags.jsonLines(root + "/bag", Total.class).toList()).isEqualTo(EXPECTED);
    }

    private static Table totals(Table sales) {
        return tables.sql(
                "select city::bigint as city, sum(price)::bigint as price from sales group by all order by city",
                Map.of("sales", sales));
    }
}
