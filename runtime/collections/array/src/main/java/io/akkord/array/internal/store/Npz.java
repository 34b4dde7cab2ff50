package io.akkord.array.internal.store;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.array.Block;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** NumPy's archives: {@code .npy} files in a zip file. */
public final class Npz {

    private static final String SUFFIX = ".npy";

    private Npz() {}

    /**
     * One array.
     *
     * @throws IllegalArgumentException if there is none of this name
     */
    public static Block read(ArrayFile path, String name) {
        try (ZipFile zip = open(path)) {
            ZipEntry entry = zip.getEntry(name + SUFFIX);
            if (entry == null) {
                throw new IllegalArgumentException(path + " has no array \"" + name + "\"; it has " + names(zip));
            }
            return read(path, zip, entry);
        } catch (IOException e) {
            throw path.failed("read", e);
        }
    }

    /** All arrays, by name. */
    public static Map<String, Block> readAll(Path file) {
        ArrayFile path = ArrayFile.of(file);
        Map<String, Block> blocks = new LinkedHashMap<>();
        try (ZipFile zip = open(path)) {
            for (String name : names(zip)) {
                blocks.put(name, read(path, zip, zip.getEntry(name + SUFFIX)));
            }
        } catch (IOException e) {
            throw path.failed("read", e);
        }
        return blocks;
    }

    private static ZipFile open(ArrayFile path) throws IOException {
        try {
            return path.allowedPath().isPresent() ? new ZipFile(path.url()) : openCopy(path);
        } catch (ZipException e) {
            throw new IllegalArgumentException(path + " is not an .npz file, or is truncated: " + e.getMessage(), e);
        }
    }

    /** The copy loses its name at once, and its space when it is closed. */
    private static ZipFile openCopy(ArrayFile file) throws IOException {
        Path copy = WorkerEnvironment.current().scratch().resolve(UUID.randomUUID() + ".npz");
        try (InputStream in = file.stream()) {
            Files.copy(in, copy);
        } catch (IOException e) {
            Files.deleteIfExists(copy);
            throw e;
        }
        return new ZipFile(copy.toFile(), ZipFile.OPEN_READ | ZipFile.OPEN_DELETE);
    }

    private static List<String> names(ZipFile zip) {
        return zip.stream()
                .map(ZipEntry::getName)
                .filter(name -> name.endsWith(SUFFIX))
                .map(name -> name.substring(0, name.length() - SUFFIX.length()))
                .toList();
    }

    private static Block read(ArrayFile path, ZipFile zip, ZipEntry entry) throws IOException {
        try (var in = zip.getInputStream(entry)) {
            return Npy.parse(in.readAllBytes(), path + "!" + entry.getName());
        }
    }
}
