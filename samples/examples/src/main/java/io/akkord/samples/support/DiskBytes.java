package io.akkord.samples.support;

import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;

/** The size of the files below a directory in which another process is working. */
public final class DiskBytes {

    private DiskBytes() {}

    /** A directory or file that does not exist, or disappears meanwhile, counts as empty. */
    public static long of(Path path) {
        File[] children = path.toFile().listFiles();
        return children == null
                ? path.toFile().length()
                : Arrays.stream(children).mapToLong(child -> of(child.toPath())).sum();
    }
}
