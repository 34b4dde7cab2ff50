package io.akkord.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.scratch.Provisions;
import io.akkord.table.internal.source.FileSource;
import io.akkord.table.internal.source.TableSource;
import io.akkord.table.internal.source.sql.FileReferences;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileFunctionsTest extends WithTables {

    @TempDir
    Path folder;

    @BeforeEach
    void writeFiles() throws Exception {
        Files.createDirectory(folder.resolve("sub"));
        Files.writeString(folder.resolve("sub/a.csv"), "a;b\n1;2\n");
        Files.writeString(folder.resolve("_SUCCESS"), "");
        try (Connection plain = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = plain.createStatement()) {
            for (int i = 1; i <= 2; i++) {
                statement.execute(
                        "copy (from range(%s)) to '%s/t%1$s.parquet' (kv_metadata {k: 'v'})".formatted(i, folder));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "read_parquet('DIR/' || 't' || (1 + 1) || '.parquet')",
                "read_parquet([format('DIR/t{}.parquet', i) for i in range(1, 3)])",
                "read_csv([concat('DIR', '/sub/a.csv')], delim = chr(59), header = (not false), types = {'a': upper('double')})",
                "glob('DIR/*')",
                "glob('DIR/**')",
                "glob(['DIR/t?.parquet', 'DIR/none*', 'DIR/sub'])",
                "parquet_metadata('DIR/*.parquet')",
                "parquet_schema('DIR/t1.parquet')",
                "parquet_file_metadata('DIR/*.parquet')",
                "parquet_kv_metadata('DIR/t2.parquet')"
            })
    void aFunctionGivesWhatPlainDuckDbGives(String call) throws SQLException {
        String query = "select string_agg(t::varchar order by t::varchar) from "
                + call.replace("DIR", folder.toString()) + " t";
        try (Connection plain = DriverManager.getConnection("jdbc:duckdb:");
                ResultSet expected = plain.createStatement().executeQuery(query)) {
            expected.next();
            assertThat(lines(tables.sql(query))).containsExactly(expected.getString(1));
        }
    }

    @Test
    void aNameThatIsNotConstantIsRefused() {
        assertRefused(() -> tables.sql("from read_csv(concat('a', {0}, '.csv'))", "x"), "placeholder");
        assertRefused(() -> tables.sql("from read_csv((select 'a.csv'))"), "subquery");
        assertRefused(() -> tables.sql("from read_csv('a' || null)"), "NULL");
        assertRefused(() -> tables.sql("from range(2), read_csv('a' || range)"), "constant expressions", "range");
    }

    @Test
    void aDocumentAmongTheFilesOfAFolderIsNamed() throws IOException {
        Files.writeString(folder.resolve("README.md"), "# Sales\n");

        assertRefused(() -> tables.sql("from '" + folder + "'"), "README.md is not of the same format");
    }

    @ParameterizedTest
    @ValueSource(strings = {"glob", "parquet_metadata", "read_xlsx", "read_avro"})
    void aFunctionReachesOnlyTheAllowedFolders(String function) throws Exception {
        Provisions.Limits limits =
                new Provisions.Limits(32 << 20, 1, List.of(folder.resolve("sub").toString()));
        try (Provisions worker = new Provisions(folder, limits, bytes -> {})) {
            new WorkerEnvironment(worker).bind().call(() -> {
                TableSource source = FileReferences.resolveUnder(
                                "from " + function + "('sub/../' || '*.parquet')",
                                folder.toString(),
                                List.of(),
                                List.of(),
                                List.of())
                        .tables()
                        .get(0)
                        .source();

                assertThatThrownBy(() -> ((FileSource) source).listNow(1 << 20))
                        .hasMessageContaining("akkord.files.allow");
                return null;
            });
        }
    }
}
