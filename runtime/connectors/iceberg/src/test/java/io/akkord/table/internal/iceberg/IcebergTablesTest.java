package io.akkord.table.internal.iceberg;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Session;
import io.akkord.execution.inline.InlineSession;
import io.akkord.storage.Storage;
import io.akkord.storage.internal.testkit.PythonScript;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import io.akkord.table.format.TableVersion;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.lake.LakeSnapshot;
import io.akkord.table.internal.lake.LakeSource;
import io.akkord.table.internal.scan.Filter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.LongStream;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileMetadata;
import org.apache.iceberg.Metrics;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.deletes.BaseDVFileWriter;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.expressions.Literal;
import org.apache.iceberg.io.OutputFileFactory;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IcebergTablesTest {
    private static final Schema SCHEMA = new Schema(
            Types.NestedField.optional(1, "n", Types.LongType.get()),
            Types.NestedField.optional(2, "s", Types.StringType.get()));
    private static final String IDS = "{n: 1, s: 2}";

    @TempDir
    Path folder;

    private final Session session = new InlineSession();
    private final Tables tables = Tables.in(session).withPartitionBytes(30_000);
    private BaseTable writer;

    @AfterEach
    void close() {
        session.close();
    }

    @Test
    void everySnapshotHasTheRowsThatItsWriterReadsAlsoAfterAMove() throws Exception {
        List<String> snapshots =
                new PythonScript("AKKORD_PYICEBERG", Assumptions::abort).run("write_iceberg.py", folder);
        Path orders = folder.resolve("orders");

        assertThat(snapshots).hasSize(6);
        for (String id : snapshots) {
            for (String condition : List.of(
                    "true",
                    "city = 'a/b=50%+é' OR city IS NULL AND id > 20",
                    "day = '2026-01-02' AND amount >= 0.75")) {
                assertThat(texts(tables.sql("FROM iceberg_scan('" + orders + "', snapshot_from_id = " + id + ") WHERE "
                                + condition)))
                        .isNotEmpty()
                        .isEqualTo(texts(
                                tables.parquet(folder + "/" + id + ".parquet").where(condition)));
            }
        }
        String moved = Files.move(orders, folder.resolve("moved here")).toString();
        assertThat(texts(tables.sql("FROM '" + moved + "'")))
                .isEqualTo(texts(tables.parquet(folder + "/" + snapshots.get(5) + ".parquet")));
        assertThat(texts(tables.iceberg(moved, TableVersion.ref("before"))))
                .isEqualTo(texts(tables.parquet(folder + "/" + snapshots.get(2) + ".parquet")));
        assertThat(tables.iceberg(moved, TableVersion.asOf(Instant.now())).count())
                .isEqualTo(25);
        assertThat(tables.iceberg(moved, TableVersion.number(0)).count()).isZero();
    }

    @Test
    void deleteFilesApplyOnlyToTheirFilesAndToEarlierRows() throws Exception {
        Table table = create(2);
        String first = append("FROM (VALUES (1, 'a'), (2, NULL), (3, 'c'), (4, 'd')) t(n, s)", IDS, "");
        append("SELECT 5 AS n, 'e' AS s", IDS, "");
        delete(
                FileMetadata.deleteFileBuilder(writer.spec()).ofPositionDeletes(),
                "SELECT " + Sql.text(first) + " AS file_path, 0 AS pos",
                "{}");
        delete(
                FileMetadata.deleteFileBuilder(writer.spec()).ofEqualityDeletes(2),
                "FROM (VALUES (4, 'c'), (4, NULL)) t(n, s)",
                IDS);
        append("SELECT 6 AS n, 'c' AS s", IDS, "");

        assertThat(texts(table)).containsExactly("{'n': 4, 's': d}", "{'n': 5, 's': e}", "{'n': 6, 's': c}");
        assertThat(table.count()).isEqualTo(3);
        writer.updateSchema().deleteColumn("s").commit();
        assertThat(texts(table)).containsExactly("{'n': 4}", "{'n': 5}", "{'n': 6}");
    }

    @Test
    void anUpdatedRowStaysDeletedWhenOnlyItsOldValuesMatchTheFilter() throws Exception {
        Table table = create(2);
        writer.updateSchema().addColumn("id", Types.IntegerType.get()).commit();
        String ids = "{s: 2, id: 3}";
        append("FROM (VALUES ('old', 1), ('old', 2)) t(s, id)", ids, "");
        Map<Integer, ByteBuffer> bounds = Map.of(2, StandardCharsets.UTF_8.encode("new"));
        delete(
                FileMetadata.deleteFileBuilder(writer.spec())
                        .ofEqualityDeletes(3)
                        .withMetrics(new Metrics(1L, null, Map.of(2, 1L), Map.of(2, 0L), null, bounds, bounds)),
                "SELECT 'new' AS s, 1 AS id",
                ids);

        assertThat(texts(table.where("s = 'old'").select("id"))).containsExactly("{'id': 2}");
    }

    @Test
    void deletionVectorsAndDefaultValuesOfTheThirdVersionAreApplied() throws Exception {
        Table table = create(3);
        String file = append("SELECT n, 'a' AS s FROM range(10000) t(n)", IDS, "");
        BaseDVFileWriter vectors = new BaseDVFileWriter(
                OutputFileFactory.builderFor(writer, 0, 0)
                        .format(FileFormat.PUFFIN)
                        .build(),
                path -> null);
        try (vectors) {
            LongStream.range(0, 9999).forEach(position -> vectors.delete(file, position, writer.spec(), null));
        }
        writer.newRowDelta().addDeletes(vectors.result().deleteFiles().get(0)).commit();
        writer.updateSchema()
                .addColumn(
                        "since", Types.DateType.get(), Literal.of("1969-07-20").to(Types.DateType.get()))
                .commit();

        assertThat(texts(table.where("since IS NOT NULL"))).containsExactly("{'n': 9999, 's': a, 'since': 1969-07-20}");
        assertThat(table.limit(1).count()).isEqualTo(1);
    }

    @Test
    void hiddenPartitionsThatCannotMatchAreNotOpened() throws Exception {
        Table table = create(2);
        writer.updateSpec().addField("tens", Expressions.truncate("n", 10)).commit();
        append("SELECT 3 AS n, 'a' AS s", IDS, "tens=0");
        Files.delete(Path.of(append("SELECT 13 AS n, 'b' AS s", IDS, "tens=10")));
        writer.updateSchema().renameColumn("n", "m").commit();

        assertThat(table.where("m IN (3, 9, 20)").count()).isEqualTo(1);
        assertThatThrownBy(table.where("m <= 10")::count).hasMessageContaining("does not exist");
    }

    @Test
    void importedFilesNeedAMappingOfNamesAndGetThePartitionsValues() throws Exception {
        Table table = create(2);
        writer.updateSpec().addField("s").commit();
        append("SELECT 1 AS number", "{}", "s=it's");

        assertThatThrownBy(table::rows).hasMessageContaining("no field ids");
        writer.updateProperties()
                .set(TableProperties.DEFAULT_NAME_MAPPING, "[{\"field-id\":1,\"names\":[\"number\"]}]")
                .commit();
        assertThat(table.rows().get(0).values()).containsExactly(1L, "it's");
    }

    @Test
    void aFolderWithTwoHistoriesAsksForTheMetadataFile() throws Exception {
        create(2);
        append("SELECT 1 AS n, 'a' AS s", IDS, "");
        assertThat(tables.iceberg(folder.toString()).guesses())
                .singleElement()
                .asString()
                .contains("highest number");
        String former = writer.operations().current().metadataFileLocation();

        assertThatThrownBy(create(2)::count).hasMessageContaining("specify the metadata file");
        assertThat(tables.iceberg(former).count()).isEqualTo(1);
    }

    @Test
    void whatIsNotSupportedOrNotThereIsRefusedByName() {
        assertThatThrownBy(tables.iceberg(folder.toString())::count).hasMessageContaining("not an Iceberg table");
        Table table = create(2);
        writer.newAppend()
                .appendFile(DataFiles.builder(writer.spec())
                        .withPath(folder + "/a.orc")
                        .withFileSizeInBytes(9)
                        .withRecordCount(1)
                        .build())
                .commit();

        assertThatThrownBy(table::count).hasMessageContainingAll("a.orc", "ORC");
        assertThatThrownBy(tables.iceberg(folder.toString(), TableVersion.snapshot(7))::count)
                .hasMessageContaining("no snapshot 7");
        assertThatThrownBy(tables.iceberg(folder.toString(), TableVersion.ref("x"))::count)
                .hasMessageContainingAll("'x'", "main");
    }

    @Test
    void manifestsOutsideTheAllowedFilesAreNotRead() throws Exception {
        create(2);
        append("SELECT 1 AS n, 'a' AS s", IDS, "");
        Path inside = Files.createDirectory(folder.resolve("allowed"));
        Path copy = Files.copy(
                Path.of(writer.operations().current().metadataFileLocation()), inside.resolve("v1.metadata.json"));

        LakeSnapshot snapshot = new IcebergFormat()
                .open(
                        LakeSource.of(LakeSource.ICEBERG, List.of(copy.toString()), List.of()),
                        Storage.allowing(List.of(inside.toString())),
                        null);

        assertThatThrownBy(() -> snapshot.files(Filter.ALL)).hasMessageContainingAll("snap-", "akkord.files.allow");
    }

    private List<Object> texts(Table table) {
        return tables.sql("SELECT t::VARCHAR FROM {0} t ORDER BY 1", table).rows().stream()
                .<Object>map(row -> row.values().get(0))
                .toList();
    }

    private Table create(int version) {
        FolderOperations operations = new FolderOperations(folder);
        operations.commit(
                null,
                TableMetadata.newTableMetadata(
                        SCHEMA,
                        PartitionSpec.unpartitioned(),
                        folder.toString(),
                        Map.of("format-version", "" + version)));
        writer = new BaseTable(operations, "t");
        return tables.iceberg(folder.toString());
    }

    private String append(String select, String ids, String partition) throws Exception {
        Path file = folder.resolve(UUID.randomUUID() + ".parquet");
        DataFiles.Builder data = DataFiles.builder(writer.spec())
                .withRecordCount(write(file, select, ids))
                .withPartitionPath(partition);
        writer.newAppend()
                .appendFile(data.withPath(file.toString())
                        .withFileSizeInBytes(Files.size(file))
                        .build())
                .commit();
        return file.toString();
    }

    private void delete(FileMetadata.Builder kind, String select, String ids) throws Exception {
        Path file = folder.resolve(UUID.randomUUID() + ".parquet");
        kind.withRecordCount(write(file, select, ids));
        writer.newRowDelta()
                .addDeletes(kind.withPath(file.toString())
                        .withFileSizeInBytes(Files.size(file))
                        .build())
                .commit();
    }

    private static long write(Path file, String select, String ids) throws Exception {
        try (Workspace workspace = Workspace.open()) {
            return workspace.execute("COPY (" + select + ") TO " + Sql.text(file) + " (ROW_GROUP_SIZE 2048"
                    + (ids.equals("{}") ? "" : ", FIELD_IDS " + ids) + ")");
        }
    }
}
