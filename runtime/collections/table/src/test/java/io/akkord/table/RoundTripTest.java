package io.akkord.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.storage.internal.testkit.PythonScript;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.csv.CsvOutput;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.OutputFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** What is written is read back the same, without options. More tables than usual by {@code -Dfiles=2000}. */
class RoundTripTest extends WithTables {
    private static final int SEEDS = Integer.getInteger("files", 48);
    private static final List<OutputFormat> FORMATS =
            List.of(OutputFormat.CSV, OutputFormat.TSV, OutputFormat.JSON, OutputFormat.PARQUET);

    private final Tables quiet = tables.onGuess(guess -> {});

    @TempDir
    Path folder;

    @TestFactory
    Stream<DynamicTest> randomTablesComeBackFromFilesAndFolders() {
        return DynamicTest.stream(IntStream.range(0, SEEDS).boxed(), seed -> "seed " + seed, seed -> {
            RandomTable random = RandomTable.of(new Random(seed * 7919L), FORMATS.get(seed % 4), seed % 3 == 2);
            Table table = quiet.sql(random.sql());
            assertThat(quiet.sql("from " + Sql.text(write(table, random.key(), seed)))
                            .rows())
                    .as(random.sql())
                    .containsExactlyInAnyOrderElementsOf(table.rows());
        });
    }

    @Test
    void pandasPolarsPyarrowAndDuckDbReadRandomTables() throws Exception {
        for (int seed = 0; seed < SEEDS / 2; seed++) {
            OutputFormat format = FORMATS.get(seed % 4);
            Table table = quiet.sql(
                    RandomTable.of(new Random(seed * 104_729L), format, false).sql());
            Path written = write(table, "", seed);
            Path expected = Path.of(written + ".expected.parquet");
            table.write().file(expected.toString());
            assertDuckDbReads(
                    Sql.text(Files.isDirectory(written) ? written + "/part*" : written),
                    format,
                    "FROM " + Sql.text(expected));
        }
        assertThat(new PythonScript("AKKORD_PYTHON", Assumptions::abort).run("read_back.py", folder))
                .isEmpty();
    }

    @Test
    void whatOnlyALaterPartitionHasDecidesTheHeaderToo() {
        for (String last : List.of("null, null", "'Total', 3", "' x', 1")) {
            Table table = quiet.sql("select day, customer::bigint as n from {0} union all select " + last, orders);
            table.write().overwrite().file(folder + "/a.csv");
            assertThat(quiet.csv(folder + "/a.csv").rows()).isEqualTo(table.rows());
        }
    }

    @Test
    void textThatTheCsvCannotMarkAsTextIsNamedInAWarning() throws IOException {
        List<String> told = new ArrayList<>();
        Table table = tables.onGuess(told::add).sql("select '1.50' as code, 'x' as name");
        table.write().file(folder + "/marked.csv");
        assertThat(told).isEmpty();

        ByteArrayOutputStream stream = new ByteArrayOutputStream();
        table.write().to(OutputFormat.CSV, stream);
        table.select(Exprs.col("code").as("a,b")).write().file(folder + "/unmarked.csv");

        assertThat(stream).hasToString("code,name\n1.50,x\n");
        assertThat(told)
                .satisfiesExactly(
                        first -> assertThat(first).endsWith("types = {'code': 'VARCHAR'}"),
                        second -> assertThat(second).endsWith("types = {'a,b': 'VARCHAR'}"));
    }

    @Test
    void aJsonFileIsOneValidArray() {
        Table table = quiet.sql("select unnest(['nan', '-1e-30']::double[]) a, ['-inf'::double] l, '\"NaN\\' s");
        table.write().file(folder + "/a.json");
        assertThat(folder.resolve("a.json")).hasContent("""
            [
            {"a":"NaN","l":["-Infinity"],"s":"\\"NaN\\\\"},
            {"a":-1e-30,"l":["-Infinity"],"s":"\\"NaN\\\\"}
            ]""");
        assertThat(quiet.json(folder + "/a.json").rows()).isEqualTo(table.rows());
        table.limit(0).write().file(folder + "/b.json");
        assertThat(folder.resolve("b.json")).hasContent("[]");
    }

    @Test
    void rareInfinitiesInALargeFileAreQuotedAndTheOtherLinesStay() throws IOException {
        quiet.sql("select if(range % 997 = 0, '-inf'::double, -range) a from range(30000)")
                .write()
                .file(folder + "/a.jsonl");
        assertThat(Files.readAllLines(folder.resolve("a.jsonl")))
                .isEqualTo(IntStream.range(0, 30_000)
                        .mapToObj(i -> "{\"a\":" + (i % 997 == 0 ? "\"-Infinity\"" : -i + ".0") + "}")
                        .toList());
    }

    @Test
    void formulasAreEscapedInTextsAndNamesButNotInNumbers() {
        TableWriter writer = quiet.sql("select unnest(['=1+1', ' @x', '-2', 'a;=b']) as \"+s\", -1 as n")
                .write()
                .escapeFormulas();
        writer.file(folder + "/a.csv");
        assertThat(List.of(
                        folder.resolve("a.csv"),
                        Path.of(writer.csv(folder + "/parts").get(0).url())))
                .allSatisfy(file ->
                        assertThat(file).hasContent("\"'+s\",n\n\"'=1+1\",-1\n\"' @x\",-1\n\"'-2\",-1\n\"a;=b\",-1\n"));
        assertRefused(() -> writer.json(folder + "/json"), "only in CSV");
    }

    private Path write(Table table, String key, int seed) {
        OutputFormat format = FORMATS.get(seed % 4);
        Path target = folder.resolve(seed + (seed % 24 == 6 ? ".json" : format.ending()));
        if (seed % 3 == 0) {
            table.write().file(target.toString());
        } else {
            session.compute(
                    (key.isEmpty() ? table.write() : table.write().partitionBy(key)).task(format, target.toString()));
        }
        return target;
    }

    private static void assertDuckDbReads(String files, OutputFormat format, String expected) throws Exception {
        try (Workspace duck = Workspace.open()) {
            List<Column> columns = duck.describe(expected);
            String typed = files + ", columns = {"
                    + Sql.list(columns, column -> Sql.name(column.name()) + ": " + Sql.text(column.type())) + "}";
            String read = switch (format) {
                case PARQUET -> "read_parquet(" + files + ")";
                case JSON -> "read_json(" + typed + ")";
                case CSV, TSV ->
                    "read_csv(%s, auto_detect = false, header = true, delim = '%s', allow_quoted_nulls = %s)"
                            .formatted(
                                    typed,
                                    format == OutputFormat.CSV ? "," : "\t",
                                    columns.stream().noneMatch(CsvOutput::isText));
            };
            assertThat(duck.text("SELECT list(t)::VARCHAR FROM " + read + " t"))
                    .as(files)
                    .isEqualTo(duck.text("SELECT list(t)::VARCHAR FROM (" + expected + ") t"));
        }
    }
}
