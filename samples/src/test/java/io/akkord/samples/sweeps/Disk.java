package io.akkord.samples.sweeps;

import io.akkord.api.internal.scratch.ScratchFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** The files of one run, in a temporary directory. */
final class Disk implements AutoCloseable {
    /** The name has a fixed length, because the size of a result decides where it is stored. */
    private final Path root =
            Files.createDirectory(Path.of(System.getProperty("java.io.tmpdir"), "sweep-" + UUID.randomUUID()));

    Disk() throws IOException {}

    Disk with(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
        return this;
    }

    String at(String name) {
        return root + "/" + name;
    }

    boolean has(String name) {
        return Files.exists(root.resolve(name));
    }

    @Override
    public void close() {
        ScratchFolder.delete(root);
    }
}
