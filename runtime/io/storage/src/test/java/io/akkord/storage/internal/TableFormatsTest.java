package io.akkord.storage.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.testkit.MockS3;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TableFormatsTest {
    private final Storage storage = Storage.unguarded();
    private MockS3 bucket;

    @TempDir
    Path directory;

    @BeforeEach
    void makeLake() throws IOException {
        directory = directory.toRealPath();
        bucket = new MockS3();
        for (String file : List.of(
                "lake/delta/_delta_log/00000000000000000000.json",
                "lake/delta/a.parquet",
                "lake/delta/year=2026/month=1/b.parquet",
                "lake/iceberg/metadata/00001-9c12d441-03fe-4693-9a96-a0705ddf69c1.metadata.json",
                "lake/iceberg/data/day=1/a.parquet",
                "lake/hudi/.hoodie/hoodie.properties",
                "lake/hudi/2026/01/a.parquet",
                "lake/plain/metadata/9c12d441-03fe-4693-9a96-a0705ddf69c1.metadata.json",
                "lake/plain/data/a.csv",
                "clone/_delta_log/00000000000000000000.json",
                "copied/.hoodie_partition_metadata",
                "copied/a.parquet")) {
            create(file);
        }
    }

    @AfterEach
    void closeBucket() {
        bucket.close();
    }

    private void create(String file) throws IOException {
        bucket.put(at(file).substring(1), new byte[1]);
        Files.createDirectories(directory.resolve(file).getParent());
        Files.createFile(directory.resolve(file));
    }

    private String at(String name) {
        return directory + "/" + name;
    }

    /** Lists the same files in a bucket whose rights end at the given folder. */
    private List<StoredFile> listInBucket(String pattern, String permitted) throws IOException {
        bucket.allowOnly(permitted.equals("/") ? "" : permitted.substring(1) + "/");
        return storage.list(MockS3.BUCKET + at(pattern));
    }

    @ParameterizedTest
    @CsvSource({"lake/delta, DELTA, delta_scan('", "lake/iceberg, ICEBERG, Tables.iceberg(", "lake/hudi, HUDI, Export"})
    void aRefusalCarriesTheFormatAndTheRootOfTheTable(String folder, TableFormats.Format format, String advice)
            throws IOException {
        for (String root : List.of(at(folder), MockS3.BUCKET + at(folder))) {
            assertThat(TableFormats.at(storage, root)).contains(format);
            assertThat(TableFormats.at(storage, root + "/a.parquet")).isEmpty();
            assertThatThrownBy(() -> storage.list(root + "/**/a.parquet"))
                    .hasMessageContaining(advice)
                    .isInstanceOfSatisfying(TableFormats.TableFolderException.class, refusal -> {
                        assertThat(refusal.format()).isEqualTo(format);
                        assertThat(refusal.root()).contains(root);
                    });
        }
    }

    @ParameterizedTest
    @CsvSource({
        "lake/delta, Delta Lake",
        "lake/delta/*.parquet, Delta Lake",
        "lake/delta/year=2026/month=1, Delta Lake",
        "lake/delta/*/*/b.parquet, Delta Lake",
        "lake/**/b.parquet, Delta Lake",
        "'lake/{plain,delta}', Delta Lake",
        "lake/delta/a*, Delta Lake",
        "clone, Delta Lake",
        "lake/iceberg, Iceberg",
        "lake/iceberg/data, Iceberg",
        "lake/iceberg/data/day=1/*.parquet, Iceberg",
        "lake/*/data/**/*.parquet, Iceberg",
        "lake/hudi, Hudi",
        "lake/hudi/2026/01, Hudi",
        "copied, Hudi",
        "lake, belongs to a table"
    })
    void aPatternThatReachesIntoATableIsRefusedByTheNameOfItsFormat(String pattern, String format) {
        assertThatThrownBy(() -> storage.list(at(pattern))).hasMessageContainingAll(format, "deleted or replaced");
        assertThatThrownBy(() -> listInBucket(pattern, "/")).hasMessageContaining(format);
    }

    @ParameterizedTest
    @CsvSource({
        "lake/plain, 2",
        "lake/plain/data, 1",
        "lake/**/*.csv, 1",
        "lake/delta/a.parquet, 1",
        "lake/delta/_delta_log/*.json, 1",
        "lake/iceberg/metadata, 1"
    })
    void ordinaryFoldersSingleFilesAndTheMetadataOfATableAreRead(String pattern, int files) throws IOException {
        assertThat(storage.list(at(pattern))).hasSize(files);
        assertThat(listInBucket(pattern, "/")).hasSize(files);
    }

    @Test
    void aLinkToAPartitionIsRefusedLikeThePartition() throws IOException {
        Files.createSymbolicLink(directory.resolve("latest"), directory.resolve("lake/delta/year=2026"));

        assertThatThrownBy(() -> storage.list(at("latest"))).hasMessageContaining("Delta Lake");
    }

    @Test
    void aParentThatMayNotBeLookedAtDoesNotFailTheListing() throws IOException {
        String folder = at("lake/plain/data");

        assertThat(listInBucket("lake/plain/data", folder)).hasSize(1);
        assertThat(Storage.allowing(List.of(folder)).list(folder)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "00000-0-9c12d441-03fe-4693-9a96-a0705ddf69c1.parquet",
                "00003-17-9c12d441-03fe-4693-9a96-a0705ddf69c1-0-00001.parquet"
            })
    void dataFilesOfIcebergAreRefusedWithoutTheirMetadataUnlessTheyAreNamed(String name) throws IOException {
        create("apart/day=1/" + name);
        create("apart/day=1/notes.csv");

        assertThatThrownBy(() -> storage.list(at("apart"))).hasMessageContainingAll("Iceberg", name);
        assertThatThrownBy(() -> listInBucket("apart/day=1", at("apart/day=1"))).hasMessageContaining("Iceberg");
        assertThat(storage.list(at("apart/day=1/" + name))).hasSize(1);
        assertThat(storage.list(at("apart/*/*.csv"))).hasSize(1);
    }

    @Test
    void aPartitionWhoseTableMayNotBeLookedAtIsRefusedUnlessItIsTrusted() throws IOException {
        create("lake/delta/year=2026/month=2/c.parquet");
        create("sales/year=2026/a.parquet");
        String partition = at("lake/delta/year=2026");
        String variable = "AKKORD_STORAGE_TRUST_PARTITIONS";

        assertThat(listInBucket("sales/year=2026", at("sales"))).hasSize(1);
        assertThatThrownBy(() -> listInBucket("lake/delta/year=2026", partition))
                .hasMessageContainingAll("Delta Lake", variable);
        assertThatThrownBy(() -> Storage.allowing(List.of(partition)).list(partition))
                .hasMessageContaining(variable);
        System.setProperty(variable, "true");
        try {
            assertThat(Storage.allowing(List.of(partition)).list(partition)).hasSize(2);
        } finally {
            System.clearProperty(variable);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "lake/delta, true",
        "lake/delta, false",
        "lake/delta/year=2027, false",
        "lake/delta/a.parquet, true",
        "lake/iceberg, false",
        "lake/iceberg/data, true",
        "lake/iceberg/metadata, true",
        "lake/hudi/2026, true",
        "lake, true"
    })
    void noOutputIsWrittenIntoATableOrOverOne(String folder, boolean overwrite) {
        assertThatThrownBy(() -> OutputFolder.open(at(folder), overwrite))
                .hasMessageContainingAll("would damage the table", "another directory");
    }

    @Test
    void aTableThatAppearsWhileOutputIsWrittenSurvivesTheCommit() throws IOException {
        OutputFolder output = OutputFolder.open(at("lake/plain"), true);
        create("lake/plain/new/_delta_log/00000000000000000000.json");

        assertThatThrownBy(() -> OutputFolder.publish(output, List.of())).hasMessageContaining("Delta Lake");
        assertThat(directory.resolve("lake/plain/new/_delta_log")).isNotEmptyDirectory();
    }
}
