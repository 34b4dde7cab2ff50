package io.akkord.persistence.leveldb.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Finds the place of an entry in the files of a database, or of the damage that swallowed it. Reads files anew each time. */
public final class EntryLocator {

    private final DatabaseFiles files;

    public EntryLocator(DatabaseFiles files) {
        this.files = files;
    }

    /**
     * Where an entry stands; else the damaged block of a table that would have it; else the first damage in a log behind
     * the entry that comes {@code before} it; else whatever is wrong first.
     *
     * @throws UncheckedIOException if files cannot be read
     */
    public Optional<FilePosition> locate(byte[] key, byte[] before) {
        try {
            Optional<FilePosition> found = intact(key);
            if (found.isEmpty()) {
                found = inTables(key, true);
            }
            return found.isPresent() ? found : behind(before);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Optional<FilePosition> intact(byte[] key) throws IOException {
        for (int i = files.logs().size() - 1; i >= 0; i--) {
            Optional<FilePosition> found = inLog(files.logs().get(i), key);
            if (found.isPresent()) {
                return found;
            }
        }
        return inTables(key, false);
    }

    private static Optional<FilePosition> inLog(Path log, byte[] key) throws IOException {
        List<LogFile.Entry> entries = LogFile.read(log).entries();
        for (int i = entries.size() - 1; i >= 0; i--) {
            List<KeyVersion> changes = Batch.decode(entries.get(i).bytes()).orElse(List.of());
            if (changes.stream().anyMatch(each -> each.compareKeyTo(key) == 0)) {
                return Optional.of(new FilePosition(
                        log.getFileName().toString(), entries.get(i).offset()));
            }
        }
        return Optional.empty();
    }

    private Optional<FilePosition> inTables(byte[] key, boolean inDamagedBlocks) throws IOException {
        for (Path file : files.tables()) {
            Optional<FilePosition> found = TableFile.read(file).find(key, inDamagedBlocks);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private Optional<FilePosition> behind(byte[] before) throws IOException {
        Optional<FilePosition> previous = intact(before);
        Optional<FilePosition> inLog = files.damages().stream()
                .filter(FileDamage::isInLog)
                .map(FileDamage::place)
                .filter(place -> previous.filter(from -> place.file().equals(from.file()))
                        .map(from -> place.offset() > from.offset())
                        .orElse(true))
                .findFirst();
        return inLog.or(() -> files.damages().stream().map(FileDamage::place).findFirst());
    }
}
