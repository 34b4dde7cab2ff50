package io.akkord.persistence.leveldb.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All files of a LevelDB directory, read as they lie there: what is wrong with them, and where a key stands. Files that
 * the manifest does not name hold nothing that counts and are left out. Takes the memory of the largest file at a time.
 */
public final class DatabaseFiles {

    private final Path directory;
    private final List<Path> logs = new ArrayList<>();
    private final List<Path> tables = new ArrayList<>();
    private final List<FileDamage> damages = new ArrayList<>();

    private DatabaseFiles(Path directory) {
        this.directory = directory;
    }

    /**
     * Reads the directory, which no process may have open.
     *
     * @throws UncheckedIOException if files cannot be read at all
     */
    public static DatabaseFiles read(Path directory) {
        DatabaseFiles files = new DatabaseFiles(directory);
        try {
            files.readManifest();
            for (Path log : files.logs) {
                files.damages.addAll(LogFile.read(log).damages());
            }
            for (Path table : files.tables) {
                files.damages.addAll(TableFile.read(table).damages());
            }
            return files;
        } catch (IOException e) {
            throw new UncheckedIOException("the journal " + directory + " cannot be read", e);
        }
    }

    /** What is wrong, file by file. */
    public List<FileDamage> damages() {
        return List.copyOf(damages);
    }

    /** How many files count. */
    public int count() {
        return logs.size() + tables.size() + 2;
    }

    private void readManifest() throws IOException {
        Manifest manifest = Manifest.of(directory);
        damages.addAll(manifest.damages());
        Map<Long, Path> present = new HashMap<>();
        try (Stream<Path> all = Files.list(directory)) {
            for (Path file : all.sorted().toList()) {
                String name = file.getFileName().toString();
                long number = FileNames.number(name);
                if (FileNames.isLog(name) && number >= manifest.firstLog()) {
                    logs.add(file);
                } else if (FileNames.isTable(name)
                        && (!manifest.isFound() || manifest.tables().containsKey(number))) {
                    tables.add(file);
                    present.put(number, file);
                }
            }
        }
        manifest.tables().values().forEach(table -> compare(table, present.get(table.number())));
        String firstLog = FileNames.log(manifest.firstLog());
        if (manifest.firstLog() > 0 && !logs.contains(directory.resolve(firstLog))) {
            damages.add(FileDamage.at(firstLog, 0, "the file is missing"));
        }
    }

    private void compare(Table table, @Nullable Path file) {
        if (file == null) {
            damages.add(FileDamage.at(table.fileName(), 0, "the file is missing"));
        } else if (file.toFile().length() != table.size()) {
            damages.add(FileDamage.at(
                    file.getFileName().toString(),
                    Math.min(table.size(), file.toFile().length()),
                    "the file has " + file.toFile().length() + " bytes, but should have " + table.size()));
        }
    }

    List<Path> logs() {
        return logs;
    }

    List<Path> tables() {
        return tables;
    }
}
