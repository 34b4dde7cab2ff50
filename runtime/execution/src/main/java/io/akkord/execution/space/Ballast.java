package io.akkord.execution.space;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A file that only takes room, so that a cancellation can be recorded even after another program has filled the disk. */
final class Ballast {
    private static final Logger LOG = LoggerFactory.getLogger(Ballast.class);

    static final int BYTES = 1 << 20;

    private final Path file;
    private boolean isInPlace;

    Ballast(Path file) {
        this.file = file;
    }

    /** The bytes are random, because a file system may compress zeros. */
    void restore() {
        if (!isInPlace) {
            isInPlace = true;
            try {
                if (file.toFile().length() < BYTES) {
                    byte[] bytes = new byte[BYTES];
                    new SplittableRandom().nextBytes(bytes);
                    Files.write(file, bytes);
                }
            } catch (IOException e) {
                LOG.warn(
                        "{} cannot be written, so graphs cannot be cancelled on a completely full disk: {}",
                        file,
                        e.toString());
            }
        }
    }

    void drop() {
        isInPlace = false;
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.warn("{} cannot be deleted to make room for a cancellation: {}", file, e.toString());
        }
    }
}
