package io.akkord.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.storage.Storage;
import io.akkord.storage.internal.OutputFolder;
import io.akkord.storage.internal.testkit.MockS3;
import io.akkord.table.format.ParquetOptions;
import io.akkord.table.schema.OutputFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tables to which a job adds a directory each day. */
class DailyDirectoriesTest extends WithTables {
    private static final String USUAL_DAY = "from values ('01067', 9), ('01069', 10) t(zip, discount)";

    @TempDir
    Path directory;

    private String sales() {
        return directory + "/sales";
    }

    private void writeDays(String table, String... queries) {
        for (int day = 1; day <= queries.length; day++) {
            tables.sql(queries[day - 1]).write().parquet(table + "/day=" + day);
        }
    }

    private Table byName(String query) {
        return tables.sql(query.replace("SALES", "read_parquet('" + sales() + "', union_by_name = true)"));
    }

    @Test
    void aDayWithOnlyAHeaderOrAnEmptyColumnDecidesNoType() throws IOException {
        List<String> days = List.of("zip,discount\n", "zip,discount\n01067,\n", "zip,discount\n01067,9\n01069,10\n");
        for (int day = 0; day < days.size(); day++) {
            Path file = Files.writeString(directory.resolve(day + ".csv"), days.get(day));
            tables.csv(file.toString()).write().parquet(sales() + "/day=" + day);
        }

        assertThat(tables.parquet(sales()).schema()).hasToString("[zip VARCHAR, discount BIGINT, day BIGINT]");
        assertThat(lines(byName("select max(discount), count(*) from SALES"))).containsExactly("10 3");
        assertThat(tables.parquet(sales() + "/day=1").schema()).hasToString("[zip VARCHAR, discount VARCHAR]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "NULL::INTEGER | {'x': [1]} | STRUCT(x INTEGER[])",
                "[]::VARCHAR[] | [1.5::DOUBLE] | DOUBLE[]",
                "{'x': NULL::VARCHAR, 'y': 1} | {'x': 2, 'y': NULL::DATE} | STRUCT(x INTEGER, y INTEGER)",
                "NULL::VARCHAR | NULL::DATE | DATE"
            })
    void typesWithoutValuesYieldAtAnyDepth(String first, String second, String type) {
        writeDays(sales(), "select " + first + " a", "select " + second + " a");

        assertThat(lines(tables.sql("select typeof(a), hash(a) >= 0 from '" + sales() + "'")))
                .containsExactly(type + " true", type + " true");
    }

    @Test
    void numbersInAColumnOfTextFailOnlyTheQueriesThatReadThem() {
        writeDays(sales(), USUAL_DAY, "select 80331 zip, 1 discount", USUAL_DAY);
        Table all = tables.parquet(sales());

        assertThat(lines(all.agg(Exprs.count(), Exprs.max("discount")))).containsExactly("5 10");
        assertThat(lines(all.where("day <> 2").agg(Exprs.max("zip")))).containsExactly("01069");
        assertRefused(() -> all.where("zip = '80331'").count(), "'zip' is VARCHAR", "INTEGER in", "day=2", "types");
        assertThat(lines(tables.parquet(sales(), ParquetOptions.DEFAULT.withTypes(Map.of("zip", "VARCHAR")))
                        .agg(Exprs.max("zip"))))
                .containsExactly("80331");
    }

    @Test
    void numbersThatUnionByNameReadsAsTextAreNotOrdered() {
        writeDays(sales(), USUAL_DAY, "select '80331' zip, '-' discount");

        for (String query : List.of(
                "select max(discount) from SALES where day = 1",
                "select arg_max(zip, coalesce(discount, '0')) from SALES",
                "select zip from SALES order by discount desc limit 1",
                "select count(*) from SALES where discount between '2' and '9'",
                "select rank() over (order by discount), max(zip) over () from SALES",
                "select min(discount) over (partition by zip) from SALES",
                "with t as materialized (select discount d from SALES union all select '1') select max(d) from t")) {
            assertRefused(() -> byName(query).rows(), "'discount' is INTEGER", "read as text", "cast");
        }
        assertRefused(
                () -> byName("from SALES").sample(1, 0).orderBy("discount").rows(), "read as text");
        assertThat(lines(byName("select max(try_cast(discount as int)), max(zip), max(length(discount)) from SALES")))
                .containsExactly("10 80331 2");
        assertThat(lines(byName("select discount from SALES order by zip"))).containsExactly("9", "10", "-");
    }

    @ParameterizedTest
    @EnumSource(names = {"PARQUET", "CSV", "JSON"})
    void aPartitionedTableThatBeganEmptyHasTheRowsOfItsFirstDay(OutputFormat format) {
        session.compute(tables.sql("select 1 id, date '2026-01-01' as day where false")
                .write()
                .partitionBy("day")
                .task(format, sales()));
        session.compute(tables.sql("select 7 id").write().task(format, sales() + "/day=2026-01-02"));

        assertThat(lines(tables.sql("from '" + sales() + "'"))).containsExactly("7 2026-01-02");
    }

    @Test
    void oneDayInABucketTakesAtMostTwentyRequestsHoweverManyWereWritten() throws IOException {
        try (MockS3 bucket = new MockS3()) {
            String sales = MockS3.BUCKET + "/sales";
            Path values = directory.resolve("values.parquet");
            Path nulls = directory.resolve("nulls.parquet");
            tables.sql("select 7 n, null::varchar note").write().file(values.toString());
            tables.sql("select null::varchar n, null::varchar note").write().file(nulls.toString());
            for (int day = 10; day < 40; day++) {
                OutputFolder folder = OutputFolder.open(sales + "/day=" + day, false);
                Storage.Content content = Storage.Content.of(day == 10 ? nulls : values);
                OutputFolder.publish(folder, List.of(List.of(folder.write("a.parquet", content))));
            }

            for (boolean inSql : List.of(false, true)) {
                bucket.resetCounts();
                Table all = inSql ? tables.sql("from '" + sales + "'") : tables.parquet(sales);
                assertThat(lines(all.where("day = 20").select(Exprs.expr("n + 1"))))
                        .containsExactly("8");
                assertThat(bucket.requests()).hasSizeLessThanOrEqualTo(20);
            }
        }
    }
}
