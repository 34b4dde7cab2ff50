package io.akkord.table.internal.source;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Rows;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.parquet.ParquetSource;
import io.akkord.table.schema.Column;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ParquetScansTest {
    @TempDir
    Path folder;

    @Test
    void partitionsAndWidthsFollowTheDecodedSizeOfADictionary() throws Exception {
        write("a", "SELECT repeat(md5((i % 50)::VARCHAR), 32), ['y', 'n'][i % 3] FROM range(20480) t(i)");

        TableSource.Listing listing = list(1_500_000);

        assertThat(listing.partitions()).hasSize(5);
        assertThat(listing.facts().statistics().get(0).bytes()).isBetween(950, 1100);
        assertThat(listing.facts().statistics().get(1).bytes()).isLessThan(20);
    }

    /** The second file has the table's type, or one that has to be cast. */
    @ParameterizedTest
    @ValueSource(strings = {"BIGINT", "INTEGER"})
    void theKeysOfAJoinFilterEachScanOfItsLargeSide(String type) throws Exception {
        write("a", "SELECT i FROM range(8000) t(i)");
        write("b", "SELECT i::" + type + " i FROM range(8000) t(i)");
        TableSource.Listing listing = list(40_000);
        List<Column> columns = listing.facts().columns();
        try (Workspace workspace = Workspace.open()) {
            List<String> scans = new ArrayList<>();
            for (Partition partition : listing.partitions()) {
                scans.add(partition.open(workspace, columns, Set.of(0)));
            }
            String keys = Rows.of(workspace, "FROM range(0, 8000, 80)", columns).open(workspace, columns, Set.of(0));
            String join = Sql.with(
                    List.of(Sql.inline("large", Sql.unionAll(scans)), Sql.inline("small", keys)),
                    "FROM large JOIN small USING (c0)");

            JsonNode profile = new ObjectMapper()
                    .readTree(workspace
                            .query("EXPLAIN (ANALYZE, FORMAT json) " + join, row -> row.getString(2))
                            .get(0));
            assertThat(profile.at("/query/total_rows_scanned").asInt()).isEqualTo(300);
        }
    }

    private void write(String name, String select) throws Exception {
        try (Workspace workspace = Workspace.open()) {
            workspace.execute("COPY (" + select + ") TO " + Sql.text(folder.resolve(name + ".parquet"))
                    + " (ROW_GROUP_SIZE 2048)");
        }
    }

    private TableSource.Listing list(long partitionBytes) throws Exception {
        return new ParquetSource(folder.toString()).listNow(partitionBytes);
    }
}
