package io.akkord.table.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.table.schema.Column;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RowsTest {
    private static final String GREATEST = "170141183460469231731687303715884105727";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "* EXCLUDE (medium_enum, large_enum) FROM test_all_types()",
                "* EXCLUDE (medium_enum, large_enum, empty_struct) FROM test_all_types()",
                "[hugeint], map {1: {a: hugeint}}, union_value(a := hugeint), (1, hugeint), NULL FROM test_all_types()",
                "{b: i::HUGEINT, a: to_days(1)}::VARIANT FROM range(31000) t(i)",
                "struct_pack(), NULL, [], ['0.0', '-0.0'][i + 1]::DOUBLE, ['1 month', '30 days'][i + 1]::INTERVAL FROM range(2) t(i)",
                "struct_pack(), if(i < 900, '0.0', '-0.0')::DOUBLE, if(i < 9, '1', if(i < 900, '0.0', '-0.0'))::FLOAT FROM range(3000) t(i)",
                "['0.0', '-0.0', 'nan', '-nan'][i % 4 + 1]::DOUBLE FROM range(3000) t(i)"
            })
    void storedValuesComeBackUnchanged(String values) throws Exception {
        try (Workspace workspace = Workspace.open()) {
            String select = "SELECT " + values;
            List<Column> columns = workspace.describe(select);
            Rows rows = DatabaseFile.isNeededFor(columns)
                    ? DatabaseFile.write(workspace, select, columns)
                    : Rows.of(workspace, select, columns);

            assertThat(texts(workspace, Rows.open(List.of(rows, rows), workspace, columns)))
                    .isEqualTo(texts(workspace, Sql.unionAll(List.of(select, select))));
        }
    }

    @Test
    void rowsOfRelease02AreReadTogetherWithNewOnes() throws Exception {
        try (Workspace workspace = Workspace.open()) {
            List<Column> huge = List.of(new Column("a", "HUGEINT[]"));
            Rows decimal = Rows.of(workspace, "SELECT [7]", List.of(new Column("a", "DECIMAL(38,0)[]")));
            Rows text = Rows.of(workspace, "SELECT [" + GREATEST + "]", huge);
            assertThat(texts(workspace, Rows.open(List.of(decimal, text), workspace, huge)))
                    .containsExactly("[7]", "[" + GREATEST + "]");

            List<Column> variant = List.of(new Column("a", "VARIANT"));
            List<Rows> both = List.of(
                    Rows.of(workspace, "SELECT 1", variant), DatabaseFile.write(workspace, "SELECT 2", variant));
            assertThat(texts(workspace, Rows.open(both, workspace, variant))).containsExactly("1", "2");
        }
    }

    @Test
    void aVariantInParquetKeepsItsTypeAndValueOrIsRejected() throws Exception {
        try (Workspace workspace = Workspace.open()) {
            List<Column> variant = List.of(new Column("a", "VARIANT"));
            String exact =
                    "SELECT unnest([true::VARIANT, false::VARIANT, 1::TINYINT::VARIANT, 1::SMALLINT::VARIANT, 1::VARIANT,"
                            + " 1::BIGINT::VARIANT, 0.1::FLOAT::VARIANT, 0.1::DOUBLE::VARIANT, 'a'::VARIANT,"
                            + " 'a'::BLOB::VARIANT, NULL,"
                            + " repeat('a', 32)::UUID::VARIANT, DATE '2020-01-02'::VARIANT, TIMESTAMP"
                            + " '2020-01-02'::VARIANT])";
            String read = Rows.open(List.of(Rows.of(workspace, exact, variant)), workspace, variant);
            String withTypes = "SELECT #1, variant_typeof(#1) FROM (%s)";
            assertThat(texts(workspace, withTypes.formatted(read)))
                    .isEqualTo(texts(workspace, withTypes.formatted(exact)));

            for (String value : List.of("1::UTINYINT::VARIANT", "{b: 1, a: 2}::VARIANT", "[1::UTINYINT::VARIANT]")) {
                String select = "SELECT " + value;
                assertThatThrownBy(() -> Rows.of(workspace, select, workspace.describe(select)))
                        .hasMessageContaining("a graph of release 0.2");
            }
        }
    }

    @Test
    void aFailedWriteLeavesNoDatabaseAttached() throws Exception {
        try (Workspace workspace = Workspace.open()) {
            assertThatThrownBy(() -> DatabaseFile.write(
                            workspace, "SELECT error('broken')", List.of(new Column("a", "VARIANT"))))
                    .hasMessageContaining("broken");
        }
        try (Workspace workspace = Workspace.open()) {
            assertThat(workspace.text("SELECT count(path) FROM duckdb_databases()"))
                    .isEqualTo("0");
        }
    }

    private static List<String> texts(Workspace workspace, String select) throws SQLException {
        String values = Sql.list(workspace.describe(select).size(), i -> "coalesce(#" + (i + 1) + "::VARCHAR, 'NULL')");
        return workspace.query("SELECT concat_ws('|', " + values + ") FROM (" + select + ")", row -> row.getString(1));
    }
}
