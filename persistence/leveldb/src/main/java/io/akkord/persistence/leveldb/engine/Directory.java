package io.akkord.persistence.leveldb.engine;

import io.akkord.persistence.leveldb.file.FileNames;
import io.akkord.persistence.leveldb.file.Manifest;
import io.akkord.persistence.leveldb.file.Table;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.iq80.leveldb.Options;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The directory of a database: it numbers new files, and says durably which of them count. */
final class Directory {

    private static final Logger LOG = LoggerFactory.getLogger(Directory.class);

    private final Path path;
    private final Disk disk;
    private final AtomicLong nextNumber = new AtomicLong(1);

    Directory(Path path, Disk disk) {
        this.path = path;
        this.disk = disk;
    }

    Path path() {
        return path;
    }

    /** Reads the manifest, after creating the database if the options ask for that. */
    Manifest open(Options options) throws IOException {
        List<String> names = names();
        if (names.stream().filter(FileNames::isData).allMatch(FileNames.FIRST_MANIFEST::equals)) {
            create(options);
        } else if (options.errorIfExists()) {
            throw new IOException(path + " has a database already");
        }
        Manifest manifest = Manifest.of(path);
        if (!manifest.damages().isEmpty()) {
            throw new Corruption(manifest.damages().getFirst());
        }
        long highest = names.stream().mapToLong(FileNames::number).max().orElse(0);
        nextNumber.set(Math.max(manifest.nextFile(), highest + 1));
        return manifest;
    }

    private void create(Options options) throws IOException {
        if (!options.createIfMissing()) {
            throw new Corruption(FileNames.CURRENT, 0, "the file is missing");
        }
        Path parent = path.toAbsolutePath().getParent();
        if (parent != null && Files.isReadable(parent)) {
            disk.syncEntries(parent);
        }
        commit(List.of(), 0, 0);
    }

    /** The names of all files, in the order of their numbers. */
    List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(path)) {
            return files.map(file -> file.getFileName().toString())
                    .sorted(Comparator.comparingLong(FileNames::number))
                    .toList();
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    long newNumber() {
        return nextNumber.getAndIncrement();
    }

    Disk.NewFile create(String name) throws IOException {
        return disk.create(path.resolve(name));
    }

    void syncEntries() throws IOException {
        disk.syncEntries(path);
    }

    /**
     * Makes these tables, which must be synced, and the logs from a number on the content of the database. After a failure
     * either the old or the new content counts, so the files of both must stay.
     *
     * <p>Each change gets a whole new manifest. An appended record could be torn, and the native library does not open a
     * database with such a manifest.
     *
     * @return the name of the new manifest
     */
    String commit(List<Table> tables, long firstLog, long lastSequence) throws IOException {
        long number = newNumber();
        String manifest = FileNames.manifest(number);
        String pointer = FileNames.temporary(number);
        write(manifest, Manifest.encode(tables, firstLog, nextNumber.get(), lastSequence));
        write(pointer, (manifest + "\n").getBytes(StandardCharsets.US_ASCII));
        syncEntries();
        disk.rename(path.resolve(pointer), path.resolve(FileNames.CURRENT));
        syncEntries();
        return manifest;
    }

    private void write(String name, byte[] content) throws IOException {
        try (Disk.NewFile file = create(name)) {
            file.write(content);
            file.sync();
        }
    }

    /** Deletes a file that does not count. One that stays, as when a virus scanner has it open, is tried again later. */
    void discard(String name) {
        try {
            disk.delete(path.resolve(name));
        } catch (IOException e) {
            LOG.debug("the obsolete file {} of the journal {} cannot be deleted yet", name, path, e);
        }
    }
}
