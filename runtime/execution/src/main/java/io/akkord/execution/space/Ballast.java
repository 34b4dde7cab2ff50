package io.akkord.execution.space;

import java.io.IOException;
import java.io.OutputStream;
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
    private boolean hasWarned;

    Ballast(Path file) {
        this.file = file;
    }

    /** The bytes are random, because a file system may compress zeros. */
    void restore() {
        if (!isInPlace) {
            try {
                if (file.toFile().length() < BYTES) {
                    try (OutputStream out = Files.newOutputStream(file)) {
                        byte[] bytes = new byte[BYTES];
                        new SplittableRandom().nextBytes(bytes);
                        out.write(bytes);
                    }
                }
                isInPlace = true;
                hasWarned = false;
            } catch (IOException e) {
                if (!hasWarned) {
                    LOG.warn(
                            "{} cannot be written yet, and is needed to cancel graphs on a completely full disk: {}",
                            file,
                            e.toString());
                }
                hasWarned = true;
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
