package io.akkord.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.table.format.CsvOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files of text in whole queries. */
class TableFilesTest extends WithTables {
    private static final String VALUES = """
            SELECT * FROM (VALUES
              (1::BIGINT, 'a', ' x ', 0.1::DOUBLE, true, DATE '2024-02-29', TIMESTAMP '2024-01-02 03:04:05.000006',
                TIMESTAMPTZ '2024-01-02 03:04:05+02'),
              (2, 'a/b=c', '', 1e300, false, NULL, TIMESTAMP '1969-12-31 00:00:00', NULL),
              (3, NULL, e'"é",\\r\\nNA', 'nan', NULL, DATE '0001-01-01', NULL, NULL),
              (-9223372036854775808, 'a', NULL, '-infinity', NULL, NULL, NULL, NULL)) t(id, k, s, x, b, d, t, z)""";

    @TempDir
    Path folder;

    @Test
    void whatTheWritersWriteIsReadBack() {
        Table table = tables.sql(VALUES);
        table.write().csv(folder + "/csv");
        table.write().partitionBy("k").csv(folder + "/keyed");
        table.write().json(folder + "/json");
        table.write().file(folder + "/one.tsv.gz");

        for (Table read : List.of(
                tables.csv(folder + "/csv"),
                tables.csv(folder + "/keyed"),
                tables.json(folder + "/json"),
                tables.csv(folder + "/one.tsv.gz", CsvOptions.DEFAULT.withTrim(false)))) {
            Table ordered = tables.sql("SELECT id, k, s, x, b, d, t, z FROM {0}", read);
            assertThat(ordered.schema()).isEqualTo(table.schema());
            assertThat(ordered.rows())
                    .map(Row::values)
                    .containsExactlyInAnyOrderElementsOf(
                            table.rows().stream().map(Row::values).toList());
        }
    }

    @Test
    void rowsOfMereNullsAreReadBackIfEmptyRowsAreKept() {
        tables.sql("FROM (VALUES ('a'), (NULL), ('')) t(s)").write().csv(folder + "/csv");

        assertThat(tables.csv(folder + "/csv", CsvOptions.DEFAULT.withKeepEmptyRows(true))
                        .rows())
                .map(row -> row.values().get(0))
                .containsExactly("a", null, "");
    }

    @Test
    void sqlNamesFilesAndTheirOptions() throws Exception {
        Files.writeString(folder.resolve("sales.csv"), "k;n\na;1.000\nb;2\n");
        Files.writeString(folder.resolve("names"), "{\"k\": \"a\", \"name\": \"Ada\"}\n");
        String sales = "read_csv('" + folder + "/*.csv', sep = ';', decimal_separator = ',', types = {'n': 'INT'})";

        assertThat(lines(tables.sql(
                        "SELECT 'é', names.name, n FROM " + sales + " JOIN '" + folder + "/names' USING (k);")))
                .containsExactly("é Ada 1000");
        assertRefused(() -> tables.sql("FROM '" + folder + "/sales.csv'").rows(), "sales.csv, row 2", "ambiguous");
        assertRefused(() -> tables.sql("FROM read_csv('" + folder + "', skip_errors = true)"), "no option skip_errors");
    }

    @Test
    void guessesAreShown() throws Exception {
        Files.writeString(folder.resolve("a.csv"), "k;n\na;1,5\n");

        assertThat(tables.csv(folder.toString()).guesses())
                .contains("cells are separated by ';'; to override, set delim")
                .anyMatch(guess -> guess.contains("decimal comma"));
    }
}
