package io.akkord.table.internal.source;

import static io.akkord.table.internal.source.Sources.facts;
import static io.akkord.table.internal.source.Sources.list;
import static io.akkord.table.internal.source.Sources.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.akkord.table.format.ParquetOptions;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.parquet.ParquetSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ParquetSourceTest {
    private static final String MANY =
            "SELECT i, i % 7 AS k, {'x': [i], 'y': 1} AS nested, 'a' || i % 100 AS s FROM range(20480) t(i)";

    @TempDir
    Path folder;

    @Test
    void aLargeFileIsCutByRowGroupsAndItsFooterGivesStatistics() throws Exception {
        TableSource source = new ParquetSource(
                write("a.parquet", MANY, "ROW_GROUP_SIZE 2048").toString());
        TableSource.Listing listing = list(source, 100_000);

        assertThat(listing.partitions()).hasSizeBetween(3, 5);
        assertThat(rows(listing)).hasSize(20480).isEqualTo(rows(source));
        assertThat(listing.facts().rows()).isEqualTo(20480);
        assertThat(listing.facts().statistics())
                .map(TableFacts.Statistics::distinct)
                .startsWith(20480L, 7L)
                .endsWith(100L);
    }

    @Test
    void aCopyOfTheNeededChunksGivesWhatTheFileGives() throws Exception {
        write("copied/a[1].parquet", MANY, "ROW_GROUP_SIZE 2048");
        write("direct/a.parquet", MANY, "ROW_GROUP_SIZE 2048");
        TableSource.Listing copied = list(new ParquetSource(folder + "/copied"), 100_000);

        for (Set<Integer> needed : List.of(Set.<Integer>of(), Set.of(3), Set.of(0, 2))) {
            assertThat(rows(copied, needed))
                    .isEqualTo(rows(list(new ParquetSource(folder + "/direct"), Sources.WHOLE), needed));
        }
        long found = 0;
        for (Partition partition : copied.partitions()) {
            try (Workspace workspace = Workspace.open()) {
                found += Long.parseLong(workspace.text("SELECT count(*) FROM ("
                        + partition.open(workspace, copied.facts().columns(), Set.of(3)) + ") WHERE #4 = 'a7'"));
            }
        }
        assertThat(found).isEqualTo(205);
    }

    @Test
    void smallFilesAreJoinedByTheNamesOfTheirColumnsAndFoldersAddColumns() throws Exception {
        write("year=2024/city=New%20York/a.parquet", "SELECT 1 AS n, NULL AS s");
        write("year=2025/city=__HIVE_DEFAULT_PARTITION__/a.parquet", "SELECT 'x' AS S, 5000000000 AS n");
        TableSource.Listing listing = list(new ParquetSource(folder.toString()), Sources.WHOLE);

        assertThat(listing.facts().columns()).hasToString("[n BIGINT, s VARCHAR, year BIGINT, city VARCHAR]");
        assertThat(listing.partitions()).hasSize(1);
        assertThat(rows(listing)).containsExactly("1|null|2024|New York", "5000000000|x|2025|null");
    }

    @Test
    void twoFilesThatDisagreeAreNamed() throws Exception {
        write("a.parquet", "SELECT 1 AS n");
        write("b.parquet", "SELECT 2 AS m");
        TableSource union = ParquetSource.of(List.of(folder.toString()), ParquetOptions.DEFAULT.withUnionByName(true));

        assertThatThrownBy(() -> facts(new ParquetSource(folder.toString())))
                .hasMessageContainingAll("a.parquet", "b.parquet", "'n'", "'m'", "union_by_name");
        assertThat(rows(union)).containsExactly("1|null", "null|2");
    }

    @Test
    void aFileWithoutRowsHasItsColumns() throws Exception {
        TableSource.Listing listing = list(
                new ParquetSource(
                        write("a.parquet", "SELECT 1 AS n WHERE false").toString()),
                100);

        assertThat(listing.partitions()).hasSize(1);
        assertThat(rows(listing)).isEmpty();
    }

    @Test
    void brotliIsReadAndACutFileIsRefusedFromTheFooter() throws Exception {
        Path file = write("a.parquet", "SELECT 1", "COMPRESSION brotli");
        TableSource source = new ParquetSource(file.toString());

        assertThat(rows(source)).containsExactly("1");
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 100));
        assertThatThrownBy(() -> facts(source)).hasMessageContainingAll("a.parquet", "truncated");
    }

    @Test
    void aFileThatLacksBytesInItsMiddleIsRefusedFromTheFooter() throws Exception {
        Path file = write("a.parquet", "SELECT hash(i) FROM range(5000) t(i)", "COMPRESSION uncompressed");
        byte[] bytes = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(bytes, 1000));
        Files.write(file, Arrays.copyOfRange(bytes, 1008, bytes.length), StandardOpenOption.APPEND);

        assertThatThrownBy(() -> facts(new ParquetSource(file.toString())))
                .hasMessageContaining("a.parquet is damaged");
    }

    @Test
    void damagedPagesAreTracedToTheirFile() throws Exception {
        write("a.parquet", MANY);
        Path file = write("b.parquet", MANY);
        byte[] bytes = Files.readAllBytes(file);
        Arrays.fill(bytes, 4, 100, (byte) 0);
        Files.write(file, bytes);
        TableSource.Listing listing = list(new ParquetSource(folder.toString()), Sources.WHOLE);
        SQLException failure = catchThrowableOfType(SQLException.class, () -> rows(listing));

        try (Workspace workspace = Workspace.open()) {
            assertThat(listing.partitions()
                            .get(0)
                            .diagnose(workspace, listing.facts().columns(), failure)
                            .orElseThrow())
                    .hasMessageContaining("b.parquet cannot be read");
        }
    }

    @Test
    void aFileThatChangesBeforeOrWhileItIsReadIsAnError() throws Exception {
        TableSource.Listing listing =
                list(new ParquetSource(write("a.parquet", "SELECT 1 AS n").toString()), 100);
        Workspace reading = Workspace.open();
        listing.partitions().get(0).open(reading, listing.facts().columns(), Set.of(0));
        write("a.parquet", "FROM range(9) t(n)");

        assertThatThrownBy(reading::close).hasMessageContainingAll("a.parquet", "changed");
        assertThatThrownBy(() -> rows(listing)).hasMessageContainingAll("a.parquet", "changed");
    }

    private Path write(String name, String select) throws Exception {
        return write(name, select, "FORMAT parquet");
    }

    private Path write(String name, String select, String options) throws Exception {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        try (Workspace workspace = Workspace.open()) {
            workspace.execute("COPY (" + select + ") TO " + Sql.text(file) + " (" + options + ")");
        }
        return file;
    }
}
