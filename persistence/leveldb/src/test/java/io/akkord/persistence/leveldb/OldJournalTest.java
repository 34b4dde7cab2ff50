package io.akkord.persistence.leveldb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.persistence.store.JournalVersionException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** This module's tests run without the module for old data. */
class OldJournalTest {

    @Test
    void aJournalOfAnEarlierReleaseIsRefusedWithTheArtifactThatMigratesIt(@TempDir Path directory) throws IOException {
        Path journal = Files.createDirectory(directory.resolve("journal"));
        try (DB db = LevelDbFiles.open(journal, new Options().createIfMissing(true));
                WriteBatch batch = db.createWriteBatch()) {
            HistoryNumbers numbers = new HistoryNumbers(db, Map.of());
            new StoredHistories(db, numbers).append(batch, "graph|old", 1, List.of(new byte[] {1}));
            numbers.commit(batch, new WriteOptions());
        }

        assertThatThrownBy(() -> LevelDbPreflight.check(journal, 0))
                .isInstanceOf(JournalVersionException.class)
                .hasMessageContaining("io.akkord:akkord-legacy");
        assertThat(new LevelDbVersion(journal).isCurrent()).isFalse();
    }
}
