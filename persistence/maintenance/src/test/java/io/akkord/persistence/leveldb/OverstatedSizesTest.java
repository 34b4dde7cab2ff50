package io.akkord.persistence.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.persistence.leveldb.file.DatabaseFiles;
import io.akkord.persistence.leveldb.file.Manifest;
import io.akkord.persistence.leveldb.file.Table;
import io.akkord.persistence.verify.Finding;
import io.akkord.persistence.verify.JournalCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.iq80.leveldb.Options;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The library iq80 leveldb 0.12 wrote these files with a small write buffer, compacted them, and was halted. They hold two
 * histories of 100 events each.
 */
class OverstatedSizesTest {

    @TempDir
    Path directory;

    private Path journal;

    @BeforeEach
    void unpack() throws IOException {
        journal = directory.resolve("journal");
        try (ZipInputStream zip = new ZipInputStream(getClass().getResourceAsStream("/journals/iq80-0.12.zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = directory.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
            }
        }
        assertThat(Manifest.of(journal).overstatesSizes()).isTrue();
    }

    private void assertWhole() {
        List<Finding> findings = new ArrayList<>();
        StoreLocation results = StoreLocation.of(directory.resolve("checkpoints"));
        JournalCheck.run(journal, directory.resolve("snapshots"), results, id -> true, findings::add);

        assertThat(findings).noneMatch(Finding.Bytes.class::isInstance);
        assertThat(findings)
                .filteredOn(Finding.History.class::isInstance)
                .map(Finding.History.class::cast)
                .hasSize(2)
                .allMatch(history -> history.events() == 100 && history.damage().isEmpty());
    }

    @Test
    void theJournalIsWholeBeforeAndAfterItIsOpened() throws IOException {
        assertWhole();

        LevelDbFiles.open(journal, new Options()).close();

        assertThat(Manifest.of(journal).overstatesSizes()).isFalse();
        assertWhole();
    }

    @Test
    void aTableThatHasLostFourBytesIsStillDamaged() throws IOException {
        LevelDbEngine.JAVA.open(journal, new Options()).close();
        Table table = Manifest.of(journal).tables().values().iterator().next();
        Path file = journal.resolve(table.fileName());
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), (int) table.size() - 4));

        assertThat(DatabaseFiles.read(journal).damages().toString()).contains("but should have " + table.size());
    }

    @Nested
    class WithTheJavaEngine {
        @RegisterExtension
        final Machine machine = Machine.ARM;

        @Test
        void theJournalIsWholeToo() throws IOException {
            theJournalIsWholeBeforeAndAfterItIsOpened();
        }
    }
}
