package io.akkord.api.internal.scratch;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lets blobs that are written one after the other share a file. Blobs that are written at the same time get different files. */
public final class ScratchPack implements AutoCloseable {

    /** A file takes no further blob from this size on, because its last blob keeps all of it on disk. */
    private static final long FULL_BYTES = 64L << 20;

    private @Nullable BackingFile open;

    synchronized BackingFile take(Supplier<Path> folder) {
        BackingFile taken = open;
        open = null;
        return taken == null ? new BackingFile(folder.get()) : taken;
    }

    synchronized void giveBack(BackingFile file) throws IOException {
        if (open == null && file.appended() < FULL_BYTES) {
            open = file;
        } else {
            file.seal();
        }
    }

    /** Closes the current file; a later blob begins a new one. */
    @Override
    public synchronized void close() {
        if (open != null) {
            open.sealQuietly();
            open = null;
        }
    }
}
