package io.akkord.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.table.format.CsvOptions;
import io.akkord.table.format.JsonOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BadRowsTest extends WithTables {
    private static final CsvOptions CSV =
            CsvOptions.DEFAULT.withIgnoreErrors(true).withTypes(Map.of("n", "BIGINT"));
    private static final JsonOptions JSON =
            JsonOptions.DEFAULT.withStoreRejects(true).withTypes(Map.of("n", "BIGINT"));

    private final List<String> told = new ArrayList<>();
    private final Tables telling = tables.onGuess(told::add);

    @TempDir
    Path folder;

    @TestFactory
    Stream<DynamicTest> exactlyTheBadRowsAreSkippedWhateverIsSelectedAndWhereverTheFileIsCut() {
        return DynamicTest.stream(
                IntStream.range(0, Integer.getInteger("files", 8)).boxed(), seed -> "seed " + seed, seed -> {
                    Random random = new Random(seed * 7919L);
                    boolean isCsv = seed % 2 == 0;
                    List<String> good = isCsv
                            ? List.of("#,a,1", "#,,", "#,\"b\nc\"\"d\",2")
                            : List.of("{\"id\":#,\"s\":\"a\",\"n\":1}", "{\"id\":#}");
                    List<String> bad = isCsv
                            ? List.of(
                                    "#,a",
                                    "#,a,1,2",
                                    "#,\"a\"\"b\",x",
                                    "#,\"open,1",
                                    "#,\"a\"b,1",
                                    "#," + "long".repeat(30) + ",1")
                            : List.of(
                                    "{\"id\":#,\"s\":",
                                    "{\"id\":#,\"n\":\"x\"}",
                                    "#",
                                    "{\"id\":#} and",
                                    "{\"id\":#,\"id\":1}",
                                    "{\"s\":\"" + "long".repeat(30) + "\"}");
                    List<String> rows = new ArrayList<>(isCsv ? List.of("id,s,n") : List.of());
                    List<String> ids = new ArrayList<>();
                    List<String> rejects = new ArrayList<>();
                    for (int line = rows.size() + 1; line < 30; line++) {
                        boolean isBad = line == 20 || random.nextInt(3) == 0;
                        String row = (isBad
                                        ? bad.get(random.nextInt(bad.size()))
                                        : good.get(random.nextInt(good.size())))
                                .replace("#", "" + line);
                        rows.add(row);
                        (isBad ? rejects : ids)
                                .add(line + (isBad ? " " + row.substring(0, Math.min(100, row.length())) : ""));
                    }
                    String file = write("rows" + seed, String.join(random.nextBoolean() ? "\n" : "\r\n", rows));
                    Tables cut = telling.withPartitionBytes(60 + random.nextInt(300));
                    Table table =
                            isCsv ? cut.csv(file, CSV.withMaxLineSize(100)) : cut.json(file, JSON.withMaxLineSize(100));

                    assertThat(table.rows())
                            .map(row -> row.values().get(0).toString())
                            .isEqualTo(ids);
                    assertThat(table.count()).isEqualTo(ids.size());
                    assertThat(told).last().asString().startsWith("skipped " + rejects.size() + " bad row");
                    assertThat(lines(table.rejects().select("line", "csv_line")))
                            .isEqualTo(rejects);
                });
    }

    @Test
    void sqlFindsTheRejectsOnceAndAfterTheirFileIsGone() throws IOException {
        String file = write("a.csv", "k,n\n1,2\n3,4,5\n6,x\n7\n");
        Table table = telling.sql("from read_csv('" + file + "', store_rejects = true, types = {n: 'INT'})");
        assertThat(table.named("counted").count()).isOne();
        assertThat(lines(table)).containsExactly("1 2");
        Files.delete(Path.of(file));

        assertThat(
                        lines(
                                tables.sql(
                                        "select line, coalesce(column_name, '-'), error_type, file = file_path from reject_errors join reject_scans using (scan_id, file_id) order by line")))
                .containsExactly("3 - TOO MANY COLUMNS true", "4 n CAST true", "5 n MISSING COLUMNS true");
    }

    @Test
    void manyRejectsAreAllListedUnlessALimitIsGiven() throws IOException {
        String file = write("a.csv", "k,n\n" + "1,1\n2,x\n".repeat(15_000));
        Tables large = telling.withPartitionBytes(100_000);
        assertThat(lines(large.sql(
                        "select count(*), max(line) from {0}",
                        large.csv(file, CSV).rejects())))
                .containsExactly("15000 30001");

        assertThat(lines(large.sql(
                        "select sum(k) from {0}",
                        large.csv(file, CSV.with("rejects_limit", 2).with("rejects_table", "few")))))
                .containsExactly("15000");
        assertThat(lines(large.sql("select line from few"))).containsExactly("3", "5");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            value = {
                "DOUBLE # -|1.5|2.5 # 1.5|2.5",
                "DOUBLE # 10|oops|2.25|7.5 # 10.0|2.25|7.5",
                "DOUBLE # 1,5|2.25|7.5|3.125|9.99 # 2.25|7.5|3.125|9.99",
                "DOUBLE # 1.234|x|12,5 # 1234.0|12.5",
                "DATE # ?|13/01/2024 # 2024-01-13",
                "DATE # 01/02/2024|unknown|02/13/2024 # 2024-01-02|2024-02-13"
            })
    void aBadValueDoesNotDecideTheNotationOfTheOthers(String type, String cells, String values) throws IOException {
        String file = write("a.csv", "k;n\n0;" + cells.replace("|", "\n0;"));
        assertThat(lines(telling.csv(file, CSV.withTypes(Map.of("n", type))).select("n")))
                .containsExactly(values.split("\\|"));
    }

    @Test
    void aNotationThatIsInDoubtIsAskedForAndNotSkipped() throws IOException {
        String mixed = write("a.csv", "n\n01/02/2024\n13/01/2024\n02/13/2024\n");
        assertRefused(telling.csv(mixed, CSV.withTypes(Map.of("n", "DATE")))::rows, "date_order");
        String late = write("b.csv", "k;n\n1;1\n2;1.5\n");
        CsvOptions doubles = CSV.withTypes(Map.of("n", "DOUBLE")).withSampleSize(1);
        assertRefused(telling.csv(late, doubles)::rows, "row 3", "decimal_separator");
    }

    @Test
    void validFilesLoseNothingAndABadFirstRowIsNoHeader() throws IOException {
        JsonOptions lenient = JsonOptions.DEFAULT.withIgnoreErrors(true);
        for (String json : List.of("{\"items\":[\n{\"a\":1},\n{\"a\":2}\n]}", "{ \"a\": 1\n, \"b\": 2\n}")) {
            String file = write("a.json", json);
            assertThat(telling.json(file, lenient).rows())
                    .isEqualTo(telling.json(file).rows());
        }
        assertThat(lines(telling.csv(write("a.csv", "name,n\nSmith, John,x\nAnn,2\nBob,3\n"), CSV)))
                .containsExactly("Ann 2", "Bob 3");
    }

    @Test
    void cleanFilesHaveAnEmptyTableOfRejects() throws IOException {
        assertThat(telling.csv(write("a.csv", "n\n1\n"), CSV).rejects().rows()).isEmpty();
        assertThat(tables.sql("from reject_errors").count()).isZero();
    }

    @Test
    void anArrayLosesRowsWithBadValuesButIsRefusedForBadSyntax() throws IOException {
        assertThat(lines(telling.json(write("a.json", "[{\"n\":[1]},{\"n\":2}]"), JSON)))
                .containsExactly("2");
        assertRefused(
                telling.json(write("a.json", "[{\"n\":1},{\"n\"}]"), JSON)::count,
                "row 2",
                "only be skipped in JSON Lines");
    }

    @Test
    void aNewFieldFailsOnlyTheQueriesThatWouldLoseIt() throws IOException {
        String file = write("k=1/a.jsonl", "{\"a\":1,\"b\":1}\n{\"a\":1,\"b\":1,\"late\":{}}\n");
        JsonOptions oneRow = JsonOptions.DEFAULT.withSampleSize(1);
        Table table = telling.json(folder.toString(), oneRow);
        assertThat(lines(telling.sql("select sum(a + b + k) from (from {0})", table)))
                .containsExactly("6");
        for (String query : List.of(
                "from {0}", "select * exclude (b) from {0}", "select count(*) from (select distinct * from {0})")) {
            assertRefused(telling.sql(query, table)::rows, "'late'", "sample_size");
        }
        Table extended = table.with("c", "a + 1");
        for (Table changed : List.of(
                extended,
                extended.where("c > 0").orderBy("a"),
                extended.select(Exprs.expr("* exclude (b)")),
                extended.distinct().agg(Exprs.count()),
                telling.sql("from {0}", extended),
                table.drop("b"),
                table.join(table, "a"),
                table.except(table).select("a"),
                table.describe())) {
            assertRefused(changed::rows, "'late'", "sample_size");
        }
        for (Table named : List.of(
                table.select("a"),
                extended.where("c > 0").select(Exprs.expr("c * a - b")),
                table.drop("b").limit(2).select("a"))) {
            assertThat(lines(named)).containsExactly("1", "1");
        }
        assertThat(table.unionAll(table).count()).isEqualTo(4);
        assertThat(table.join(table, "a").count()).isEqualTo(4);
        assertThat(table.count()).isEqualTo(2);
        assertThat(telling.json(file, oneRow.withIgnoreErrors(true)).rows()).hasSize(2);
        assertThat(told).last().asString().contains("skipped fields", "'late'");
        Table oneColumn = telling.json(write("one.jsonl", "{\"a\":1}\n{\"a\":1,\"late\":1}\n"), oneRow);
        assertRefused(oneColumn.with("a", "a + 1")::rows, "'late'", "sample_size");
    }

    @Test
    void withoutAListenerGuessesAreLoggedOnceAndSkippedRowsEachTime() throws IOException {
        String file = write("a.csv", "k;n\n1;2\n3\n");
        List<String> logged = new ArrayList<>();
        Logger log = Logger.getLogger(Tables.class.getName());
        log.setFilter(entry ->
                !(entry.getMessage().contains(file) && logged.add(entry.getLevel() + " " + entry.getMessage())));
        try {
            Stream.of(telling, tables, tables)
                    .forEach(each -> each.csv(file, CSV).count());
        } finally {
            log.setFilter(null);
        }
        assertThat(logged).hasSize(3).first().asString().contains("INFO", "separated by ';'");
        assertThat(logged.subList(1, 3)).allMatch(line -> line.startsWith("WARNING skipped 1 bad row"));
    }

    private String write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text).toString();
    }
}
