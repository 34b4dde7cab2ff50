package io.akkord.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.storage.internal.testkit.PythonScript;
import io.akkord.table.format.ParquetOptions;
import io.akkord.table.internal.engine.Workspace;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Parquet files whose values are read exactly or not at all, also where their types have drifted. */
class ParquetTypesTest extends WithTables {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "1::BIGINT | 1.5::DOUBLE",
                "1.50::DECIMAL(3,2) | 123.5::DECIMAL(5,1)",
                "7::UBIGINT | -1",
                "1 | 'x'",
                "true | 2",
                "{'x': 1} | {'y': 'a', 'x': 2.5}",
                "[{'x': 1, 'y': 2}, NULL] | [{'y': 3, 'x': 4}]",
                "MAP {1: {'x': 1}} | MAP {5000000000: {'x': 1, 'y': 2}}",
                "'2024-01-01 00:00:00.000000001'::TIMESTAMP_NS | TIMESTAMP '2024-01-02'",
                "DATE '2024-01-01' | TIMESTAMPTZ '2024-01-02 03:00:00'"
            })
    void typesThatHaveDriftedAreMergedAsDuckDbMergesThem(String first, String second) throws Exception {
        write(first, second);
        String query = "SELECT typeof(a) || ' ' || a::VARCHAR FROM read_parquet('" + folder
                + "/*.parquet', union_by_name = true)";

        try (Workspace oracle = Workspace.open()) {
            assertThat(lines(tables.sql(query))).isEqualTo(oracle.query(query, row -> row.getString(1)));
        }
    }

    @Test
    void aValueThatTheMergedTypeWouldRoundIsAnErrorUnlessTheTypeIsGiven() throws Exception {
        write("9007199254740993", "1.5::DOUBLE");
        Table merged = tables.parquet(folder.toString());

        assertRefused(merged::rows, "0.parquet", "'a'", "would be rounded", "types");
        assertThat(merged.guesses()).singleElement().asString().contains("read as DOUBLE");
        assertThat(lines(merged.select("id"))).containsExactly("0", "1");
        assertThat(lines(tables.parquet(
                                folder.toString(), ParquetOptions.DEFAULT.withTypes(Map.of("A", "decimal(20, 1)")))
                        .select("a")))
                .containsExactly("9007199254740993.0", "1.5");
    }

    @Test
    void numbersAndTextInOneColumnAskForAnOption() throws Exception {
        write("1", "'x'");

        assertRefused(
                () -> tables.parquet(folder.toString()).rows(),
                "INTEGER in",
                "0.parquet",
                "VARCHAR in",
                "1.parquet",
                "union_by_name");
    }

    @Test
    void everyOptionOfDuckDbIsKnownByName() throws Exception {
        write("encode('é')");
        try (Workspace engine = Workspace.open()) {
            for (String option : engine.query(
                    "SELECT DISTINCT unnest(parameters[2:]) FROM duckdb_functions() WHERE function_name = 'read_parquet'",
                    row -> row.getString(1))) {
                assertThatThrownBy(() -> tables.parquet(
                                "a", ParquetOptions.DEFAULT.with(option, "true").with("zzz", 1)))
                        .message()
                        .doesNotContain("no option " + option);
            }
        }
        assertThat(lines(tables.sql(
                        "FROM read_parquet('" + folder + "', binary_as_string = true, file_row_number = true)")))
                .containsExactly("0 é 0");
    }

    @Test
    void virtualColumnsNeedNoOptionAndStayOutOfAStar() throws Exception {
        write("'x'", "'y'");
        String files = " FROM '" + folder + "/*.parquet' t";

        assertThat(lines(tables.sql("SELECT *, parse_filename(filename), t.file_row_number" + files)))
                .containsExactly("0 x 0.parquet 0", "1 y 1.parquet 0");
        assertThat(lines(tables.sql("SELECT t.*, 2 * 3" + files + " WHERE filename LIKE '%1.parquet'")))
                .containsExactly("1 y 6");
        assertThat(lines(tables.sql("SELECT a AS filename" + files + " WHERE filename = 'x'")))
                .containsExactly("x");
        assertRefused(() -> tables.sql(files + " WHERE filename > 'a'").rows(), "filename = true");
    }

    @Test
    void whatOnlyArrowWritesIsReadExactlyOrRefusedByItsCause() throws Exception {
        new PythonScript("AKKORD_PYTHON", Assumptions::abort).run("write_parquet.py", folder);

        assertThat(select("concat_ws(' ', nested, ms, ns)", "durations", ""))
                .containsExactly("{'n': 1, 'laps': ['00:01:30']} 00:00:01.5 -00:00:00.000002");
        assertRefused(() -> select("fine", "durations", ""), "durations.parquet", "nanoseconds", "types");
        assertRefused(() -> select("d", "unit-*", ", types = {d: 'BIGINT'}"), "another unit");
        assertThat(select("sum(bignumeric)::DOUBLE", "decimals", "")).containsExactly("-1234.5");
        assertThat(select("fine", "durations", ", types = {fine: 'BIGINT'}")).containsExactly("1");
        assertThat(select("fits", "decimals", "")).containsExactly("1234567890123456789.01", "-0.05");
        assertThat(select("min(fits)", "decimals", ", types = {fits: 'DOUBLE'}"))
                .containsExactly("-0.05");
        for (String column : List.of("too_fine", "just_over", "sign_bit", "far_over")) {
            assertRefused(
                    () -> select(column, "decimals", ""), "decimals.parquet", "more digits than DECIMAL(38", "DOUBLE");
        }
        assertThat(select("log10(max(far_over))::INTEGER", "decimals", ", types = {far_over: 'DOUBLE'}"))
                .containsExactly("50");
        assertThat(select("max(coarse)::VARCHAR", "int96", "")).containsExactly("9999-12-31 01:02:03.000004");
        for (String column : List.of("fine", "nested")) {
            assertRefused(() -> select(column, "int96", ""), "int96.parquet", "'" + column + "'", "int96_as");
        }
        assertThat(select("max(fine)::VARCHAR", "int96", ", int96_as = 'timestamp_ns'"))
                .containsExactly("1970-01-01 00:00:00.000000001");
        assertThat(select("max(fine)::VARCHAR", "int96", ", int96_as = 'timestamp'"))
                .containsExactly("1970-01-01 00:00:00");
        assertThat(tables.parquet(folder + "/nan.parquet").where("x > 5").count())
                .isEqualTo(1);
        assertThat(select(
                        "sum(n), count(words), max(words[1]), bool_and(n = file_row_number)",
                        "brotli-*",
                        ", file_row_number = true"))
                .containsExactly("80991000 12000 w6 true");
    }

    private List<String> select(String items, String file, String options) {
        return lines(tables.sql(
                "SELECT " + items + " FROM read_parquet('" + folder + "/" + file + ".parquet'" + options + ")"));
    }

    private void write(String... values) throws Exception {
        try (Workspace workspace = Workspace.open()) {
            for (int i = 0; i < values.length; i++) {
                workspace.execute(
                        "COPY (SELECT " + i + " AS id, " + values[i] + " AS a) TO '" + folder + "/" + i + ".parquet'");
            }
        }
    }
}
