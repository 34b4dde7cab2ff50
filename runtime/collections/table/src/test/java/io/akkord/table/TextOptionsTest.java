package io.akkord.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.schema.TableException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The options of {@code read_csv} and {@code read_json}, against plain DuckDB. */
class TextOptionsTest extends WithTables {
    private final Tables quiet = tables.onGuess(guess -> {});

    @TempDir
    Path folder;

    @Test
    void eachOptionOfDuckDbIsAcceptedOrRefusedWithAReason() throws Exception {
        List<String> calls;
        try (Workspace duck = Workspace.open()) {
            calls = duck.query(
                    "SELECT DISTINCT function_name, unnest(parameters[2:]) FROM duckdb_functions() WHERE function_name IN ('read_csv', 'read_json')",
                    row -> "from %s('a', \"%s\" = true)".formatted(row.getString(1), row.getString(2)));
        }
        assertThat(calls).hasSizeGreaterThan(70).allSatisfy(call -> {
            try {
                quiet.sql(call);
            } catch (TableException refused) {
                assertThat(refused).hasMessageMatching("The option \\w+ .*(not supported: |must be ).+");
            }
        });
    }

    @Test
    void optionsAndDriftingFilesGiveWhatDuckDbGives() throws Exception {
        Map<String, String> files = Map.of(
                "a.csv",
                "id,s\n1,x\n2,\n",
                "b.csv",
                "day,ID\n2024-01-01,1.5\n",
                "c.csv",
                "day,s\n2024-01-01 10:00:00,7\n",
                "names.txt",
                "A b,1x,Select,Größe (€),name,a-b,%,A  B,year,é,value,type,key,date\n" + "1,".repeat(13) + "1\n",
                "a.json",
                "{\"id\":1,\"o\":{\"x\":1,\"y\":[1]}}\n",
                "b.json",
                "{\"o\":{\"z\":\"t\",\"x\":0.5},\"id\":2.5,\"d\":\"2024-01-01\"}\n",
                "lists.txt",
                "[1,2]\n[3]\n",
                "array.txt",
                "[{\"a\":1}]");
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.writeString(folder.resolve(file.getKey()), file.getValue());
        }
        List<String> calls = """
            read_csv('./a.csv', auto_detect = true, compression = 'none', parallel = false, new_line = '\\n', strict_mode = true)
            read_csv('./a.csv', auto_detect = false, columns = {a: 'TEXT', b: 'VARCHAR(9)'})
            read_csv('./a.csv', force_not_null = ['s'], types = ['INT4', 'VARCHAR'])
            read_csv('./a.csv', auto_type_candidates = ['DOUBLE', 'SMALLINT'], "null" = ['x', ''])
            read_csv('./names.txt', normalize_names = true, types = {a_b: 'BIGINT'})
            read_csv('./*.csv', union_by_name = true, files_to_sniff = -1)
            read_json('./*.json', maximum_sample_files = 2)
            read_json('./*.json', union_by_name = true, format = 'unstructured', records = true)
            read_json('./*.json', columns = {d: 'DATE', o: 'struct(y int[], x double)', other: 'TEXT'})
            read_json('./a.json', records = false)
            read_json('./a.json', maximum_depth = 0)
            read_json('./a.json', maximum_depth = 2)
            read_json('./lists.txt', format = 'newline_delimited')
            read_json('./array.txt', format = 'array')
            read_json('./array.txt', "array" = false)
            """.lines()
                .map(call -> "FROM " + call.replace("./", folder + "/"))
                .toList();
        try (Workspace duck = Workspace.open()) {
            assertThat(calls).allSatisfy(from -> {
                String texts = "SELECT t::VARCHAR FROM (" + from + ") t";
                assertThat(quiet.sql(from).schema()).isEqualTo(duck.describe(from));
                assertThat(lines(quiet.sql(texts))).isEqualTo(duck.query(texts, row -> row.getString(1)));
            });
        }
    }
}
