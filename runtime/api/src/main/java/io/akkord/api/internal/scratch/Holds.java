package io.akkord.api.internal.scratch;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The files that a task, a fetch or a result keeps from being deleted. Those that are never released are left to the garbage collector. */
public final class Holds implements AutoCloseable {
    /** Null while there are none, so that a task without blobs takes no lock. */
    private volatile @Nullable List<ScratchFile> files;

    private @Nullable ScratchPack pack;

    /** Holds for a fetch, whose blobs share files. They must be closed. */
    public static Holds packing() {
        Holds holds = new Holds();
        holds.pack = new ScratchPack();
        return holds;
    }

    public @Nullable ScratchPack pack() {
        return pack;
    }

    /** Holds these too; false if one of them is gone or damaged. */
    public boolean add(List<ScratchFile> more) {
        for (ScratchFile file : more) {
            if (!file.isIntact() || !file.retain()) {
                return false;
            }
            adopt(file);
        }
        return true;
    }

    synchronized void adopt(ScratchFile file) {
        List<ScratchFile> all = Objects.requireNonNullElseGet(files, ArrayList::new);
        all.add(file);
        files = all;
    }

    public synchronized List<ScratchFile> files() {
        return files == null ? List.of() : List.copyOf(files);
    }

    /** Leaves all to the garbage collector, and says which these are. */
    public synchronized List<ScratchFile> abandon() {
        List<ScratchFile> all = files();
        files = null;
        return all;
    }

    /** Releases all; others may be added afterwards. */
    @Override
    public void close() {
        if (pack != null) {
            pack.close();
        }
        if (files != null) {
            abandon().forEach(ScratchFile::release);
        }
    }
}
