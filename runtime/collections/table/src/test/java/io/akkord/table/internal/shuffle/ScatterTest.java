package io.akkord.table.internal.shuffle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Blob;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.scratch.Provisions;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.schema.Column;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScatterTest {
    @Test
    void theLeastAndGreatestValuesOfEachTypeArriveUnchanged() throws Exception {
        assertExchanged("SELECT * EXCLUDE (medium_enum, large_enum, empty_struct) FROM test_all_types(), range(7)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "['nan', '-nan', '-0.0', '0.0', 'inf', '5e-324'][i % 7]::DOUBLE d, d::FLOAT, 1 / d",
                "if(hash(i) % 3 = 0, NULL, hash(i, 1) % 2 = 0), [i % 2 = 0, NULL, true][:i % 4], NULL::BOOLEAN",
                "(1::UBIGINT << (i % 64)::UBIGINT), -i, (i * -1.5)::DECIMAL(30, 4), to_microseconds(i) + to_months(-1)",
                "repeat(chr(0) || 'ä', i % 90), ['a', 'A'][i % 3] COLLATE nocase, ['x', 'y'][i % 3]::ENUM('y', 'x')",
                "NULL, [], {a: NULL}, map {i: [{b: if(i % 2 = 0, NULL, [[i], [], NULL])}]}, to_json({a: i})",
                "if(i < 150, i::VARIANT, i::VARCHAR::VARIANT), if(i % 3 = 0, NULL, i)::VARIANT",
                "('POINT(1 ' || i || ')')::GEOMETRY g, g::GEOMETRY('OGC:CRS84'), [g], {a: g}",
                "repeat(md5(i::VARCHAR), if(i % 50 = 0, 9000, 0)), range(if(i % 70 = 0, 30000, i % 3))"
            })
    void unusualValuesArriveUnchanged(String values) throws Exception {
        assertExchanged("SELECT " + values + " FROM range(300) t(i)");
    }

    @Test
    void rowsKeepTheirOrderAcrossBlocksAndRowGroups() throws Exception {
        assertExchanged(
                "SELECT i, if(hash(i) % 5 = 0, NULL, repeat('x', i % 400)), range(i % 3), i % 7 = 0 FROM range(70000) t(i)");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void writersAndBucketsMayBeEmpty(int rows) throws Exception {
        assertExchanged("SELECT i, [i], i::VARIANT FROM range(" + rows + ") t(i)");
    }

    @Test
    void aThousandPiecesAreSmallAndAreReadFromOneFile() throws Exception {
        try (Workspace workspace = Workspace.open()) {
            String select = "SELECT i, (i % 1000)::SMALLINT FROM range(20000) t(i)";
            List<BucketRows> pieces = scatter(workspace, select, 1000);
            assertThat(workspace.takeProduced()).isEqualTo(20_000);
            assertThat(pieces)
                    .allMatch(piece -> piece.blocks().size() < 100)
                    .isEqualTo(scatter(workspace, select, 1000));
            String all = BucketRows.open(pieces, workspace, List.of(new Column("i", "BIGINT")));
            assertThat(all).containsOnlyOnce(".parquet");
            assertThat(workspace.text("SELECT count(DISTINCT c0) FROM (" + all + ")"))
                    .isEqualTo("20000");
        }
    }

    @Test
    void aPartitionMayBeLargerThanTheWorkingMemory(@TempDir Path folder) throws Exception {
        try (Provisions worker = new Provisions(folder, new Provisions.Limits(32 << 20, 1, List.of()), bytes -> {})) {
            new WorkerEnvironment(worker).bind().call(() -> {
                try (Workspace workspace = Workspace.open()) {
                    List<BucketRows> pieces = scatter(
                            workspace,
                            "SELECT repeat(md5(i::VARCHAR), 32), (i % 40)::SMALLINT FROM range(80000) t(i)",
                            40);
                    String all = BucketRows.open(pieces, workspace, List.of(new Column("text", "VARCHAR")));
                    assertThat(workspace.text("SELECT sum(strlen(c0)) FROM (" + all + ")"))
                            .isEqualTo("81920000");
                }
                return null;
            });
        }
    }

    @Test
    void storedPiecesStayReadableAndTruncatedOnesAreRefused() throws Exception {
        byte[] stored = HexFormat.of()
                .parseHex(
                        "0000000f0000000f" + "480172150200" + "150425021802633000" + "0000000500000005" + "032c010001");
        List<Column> columns = List.of(new Column("i", "BIGINT"));
        try (Workspace workspace = Workspace.open()) {
            assertThat(texts(workspace, new BucketRows(Blob.of(stored), 1, 1).open(workspace, columns, Set.of(0))))
                    .containsExactly("[300]", "[NULL]", "[0]");
            BucketRows truncated = new BucketRows(Blob.of(Arrays.copyOf(stored, stored.length - 1)), 1, 1);
            assertThatThrownBy(() -> truncated.open(workspace, columns, Set.of(0)))
                    .hasMessageContaining("damaged");
        }
    }

    /** Sends the halves of a table to three buckets, and compares each bucket with a filter in plain DuckDB. */
    private static void assertExchanged(String select) throws Exception {
        try (Workspace workspace = Workspace.open()) {
            workspace.execute("CREATE TEMP TABLE given AS " + select);
            List<Column> columns = workspace.describe("FROM given");
            String half = workspace.text("SELECT count(*) // 2 FROM given");
            String numbered = "SELECT *, (hash(rowid) % 3)::SMALLINT FROM given WHERE rowid ";
            List<BucketRows> first = scatter(workspace, numbered + "< " + half, 3);
            List<BucketRows> second = scatter(workspace, numbered + ">= " + half, 3);
            for (int bucket = 0; bucket < 3; bucket++) {
                String read = BucketRows.open(List.of(first.get(bucket), second.get(bucket)), workspace, columns);
                assertThat(texts(workspace, read))
                        .isEqualTo(texts(workspace, "FROM given WHERE hash(rowid) % 3 = " + bucket));
            }
        }
    }

    private static List<BucketRows> scatter(Workspace workspace, String select, int count) throws Exception {
        return new Scatter(count)
                .take(workspace, select, workspace.describe(select), 0).toList().stream()
                        .map(BucketRows.class::cast)
                        .toList();
    }

    private static List<String> texts(Workspace workspace, String select) throws SQLException {
        String values = Sql.list(workspace.describe(select).size(), i -> "#" + (i + 1) + "::VARCHAR");
        return workspace.query("SELECT [" + values + "]::VARCHAR FROM (" + select + ")", row -> row.getString(1));
    }
}
