package io.akkord.table;

import static io.akkord.table.Exprs.expr;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.table.format.CsvOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PartitionKeysTest extends WithTables {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "['01', '06', '36']",
                "['1', '2']",
                "['NULL', 'null', '', ' ', 'a.crc', 'a_$folder$', '__HIVE_DEFAULT_PARTITION__', '%41']",
                "[9.5, 10.5, 1e300, 'nan', '-inf']::double[]",
                "[0.1]::float[]",
                "[false, true]",
                "[-128]::tinyint[]",
                "[17014118346046923173168730371588410572]",
                "[1.50]::decimal(9,2)[]",
                "['2024-02-29', '0044-03-15 (BC)']::date[]",
                "['2024-01-01 10:00:00.123456789']::timestamp_ns[]",
                "['2024-01-01 10:00:00+02']::timestamptz[]",
                "[time '10:30:00']",
                "[interval 90 minute]",
                "['9c12d441-03fe-4693-9a96-a0705ddf69c1']::uuid[]",
                "['', '\\x00a']::blob[]",
                "[['a, b', 'NULL', null]]",
                "[{'a-b': 1}]",
                "[]::integer[]"
            })
    void keysComeBackWithTheirValuesAndTypesInEveryFormat(String values) {
        Table table =
                tables.sql("select 1 as n, unnest(list_append(" + values + ", null)) as \"the key\", '7' as \".b\"");
        TableWriter writer = table.write().partitionBy(".b", "the key");
        writer.parquet(folder + "/parquet");
        writer.csv(folder + "/csv");
        writer.json(folder + "/json");
        List<String> written = keysOf(table);
        for (Table back : List.of(
                tables.parquet(folder + "/parquet"), tables.csv(folder + "/csv"), tables.json(folder + "/json"))) {
            assertThat(keysOf(back)).containsExactlyInAnyOrderElementsOf(written);
        }
    }

    @Test
    void aRecordCountsOnlyBelowItsOwnKeysAndWhileAllValuesFit() throws IOException {
        Path part = Path.of(tables.sql("select 1 as n, 2 as k")
                .write()
                .partitionBy("k")
                .csv(folder + "/out")
                .get(0)
                .url());
        assertThat(tables.csv(folder + "/out").guesses()).noneMatch(guess -> guess.contains("hive_types"));
        write("moved/zip=01/" + part.getFileName(), "out/k=2.5/a.csv");
        assertThat(lines(tables.csv(folder + "/moved"))).containsExactly("1 01");
        assertThat(lines(tables.csv(folder + "/out"))).containsExactlyInAnyOrder("1 2", "1 2.5");
    }

    @Test
    void keysOfOtherProgramsAreAReportedGuessThatKeepsCodesAndCountsMonths() throws IOException {
        write("state=01/month=01/city=Ulm/a.csv", "state=36/month=10/city=Rome/a.csv");
        Table table = tables.csv(folder.toString());
        assertThat(lines(table.where("state = 1 and month < 2 and month = '01'")))
                .containsExactly("1 01 1 Ulm");
        assertThat(table.guesses())
                .filteredOn(guess -> guess.contains("hive_types"))
                .containsExactly(
                        "partition key 'state' is text because of values such as '01'; to override, set hive_types",
                        "partition key 'month' is BIGINT because of values such as '01'; to override, set hive_types");
        CsvOptions options =
                CsvOptions.DEFAULT.withHiveTypes(Map.of("STATE", "int")).withHiveTypesAutocast(false);
        assertThat(lines(tables.csv(folder.toString(), options))).containsExactly("1 1 01 Ulm", "1 36 10 Rome");
    }

    @Test
    void aGivenTypeMustExistAndHoldEveryValueExactly() throws IOException {
        write("k=1.5/a.csv", "k=/a.csv");
        assertThat(lines(read("", "hive_types = {'k': DOUBLE}"))).containsExactly("1 NULL", "1 1.5");
        assertRefused(() -> read("", "hive_types = {'k': 'INTEGER'}").rows(), "'1.5' does not fit");
        assertRefused(() -> read("", "hive_types = {'k': 'NUMBR'}").rows(), "NUMBR");
        assertRefused(() -> read("", "hive_types = {'k': 'INT) + (1'}").rows(), "a type such as");
        assertRefused(() -> read("", "hive_types = {'j': 'INT'}").rows(), "are [k]");
    }

    @Test
    void optionsAddFoldersThatAreSpelledOutAndNameTheColumnOfTheFile() throws IOException {
        write("k=7/a.csv");
        assertThat(lines(tables.csv(folder + "/k=7"))).containsExactly("1");
        assertThat(lines(read("/k=7/*.csv", "hive_partitioning = true, filename = 'origin'")
                        .select("k", "origin")))
                .containsExactly("7 " + folder + "/k=7/a.csv");
        assertRefused(() -> read("", "filename = 'K'").rows(), "choose another name");
    }

    @Test
    void aDataFileWithAHiddenNameIsAReportedGuess() {
        for (String ending : List.of(".csv", ".parquet")) {
            people.write().file(folder + "/2024" + ending);
            people.write().file(folder + "/.2023" + ending);
            assertThat(tables.sql("from '" + folder + "/*" + ending + "'").guesses())
                    .anyMatch(guess -> guess.contains(".2023" + ending + " is left out"));
        }
    }

    private List<String> keysOf(Table table) {
        return lines(table.select(expr("[\"the key\"]::varchar || typeof(\"the key\") || typeof(\".b\")")));
    }

    private Table read(String pattern, String options) {
        return tables.sql("from read_csv('" + folder + pattern + "', " + options + ")");
    }

    private void write(String... files) throws IOException {
        for (String file : files) {
            Files.createDirectories(folder.resolve(file).getParent());
            Files.writeString(folder.resolve(file), "n\n1\n");
        }
    }
}
