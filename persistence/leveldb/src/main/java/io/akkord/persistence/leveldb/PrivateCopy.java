package io.akkord.persistence.leveldb;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** A temporary directory with copied files, readable for this user only; closing deletes it. */
public final class PrivateCopy implements AutoCloseable {

    private final Path path;
    private final Path original;
    /** What each file was like when it was copied, by its name. */
    private final Map<String, Long> copied = new TreeMap<>();

    private boolean held;

    private PrivateCopy(Path path, Path original) {
        this.path = path;
        this.original = original;
    }

    static PrivateCopy of(Path original, List<Path> files) throws IOException {
        Path name = original.toAbsolutePath().getFileName();
        PrivateCopy copy = new PrivateCopy(Files.createTempDirectory("akkord-" + name + "-"), original);
        try {
            for (Path file : files) {
                Path target = Files.copy(file, copy.path.resolve(file.getFileName()));
                copy.copied.put(target.getFileName().toString(), stamp(target));
            }
            return copy;
        } catch (IOException e) {
            copy.close();
            throw e;
        }
    }

    /** Tables are written once; of what grows, the bytes tell. */
    private static long stamp(Path file) throws IOException {
        if (file.getFileName().toString().matches(".*\\.(sst|ldb)")) {
            return Files.size(file);
        }
        CRC32C crc = new CRC32C();
        crc.update(Files.readAllBytes(file));
        return crc.getValue();
    }

    /** Nobody but the tool that made the copy can write to the original. */
    PrivateCopy ofHeld() {
        held = true;
        return this;
    }

    /** Whether the original still is what was copied. If not, somebody writes to it, and a copy may be torn. */
    boolean isCurrent() {
        if (held) {
            return true;
        }
        try {
            Map<String, Long> now = new TreeMap<>();
            for (Path file : LevelDbFiles.data(original)) {
                now.put(file.getFileName().toString(), stamp(file));
            }
            return now.equals(copied);
        } catch (IOException e) {
            return false;
        }
    }

    Path original() {
        return original;
    }

    public Path path() {
        return path;
    }

    @Override
    public void close() {
        try (Stream<Path> files = Files.walk(path)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the private copy " + path + " cannot be deleted", e);
        }
    }
}
