package io.akkord.api.internal.memory;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.scratch.ScratchException;
import io.akkord.api.internal.scratch.ScratchOutput;
import java.io.File;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;

/**
 * Keeps temporary files from taking the free space that the journal and the other jobs need. A job that holds little may go further
 * into that space, so that the large job fails and not its neighbour.
 */
public final class DiskReserve implements AutoCloseable {

    /** Lets everything be written, outside of a worker. */
    public static final DiskReserve NONE = new DiskReserve(Path.of(""), 0, 0);

    /** A job is small while it holds less than this. */
    public static final long SMALL_BYTES = 16 << 20;

    private final File directory;
    private final long reserved;
    private final long minFree;

    /**
     * @param reserved the free bytes that a large job must leave
     * @param minFree the free bytes that every job must leave
     */
    public DiskReserve(Path directory, long reserved, long minFree) {
        this.directory = directory.toFile();
        this.reserved = reserved;
        this.minFree = minFree;
    }

    /** Returns the reserve on the disk of this thread's scratch folder. */
    public static DiskReserve current() {
        return WorkerEnvironment.current().shared(DiskReserve.class, () -> NONE);
    }

    private boolean isKept() {
        return reserved > 0;
    }

    /**
     * Returns how many more bytes this thread's job may write, which is negative if it has written too many.
     *
     * @param written what the caller has written and the worker does not hold as a result yet
     */
    public long room(long written) {
        long free = isKept() ? directory.getUsableSpace() : 0;
        if (free == 0 && (!isKept() || directory.getTotalSpace() == 0)) {
            // A disk that cannot be measured is not known to be full, and the write will tell.
            return Long.MAX_VALUE;
        }
        if (free - reserved >= SMALL_BYTES) {
            return free - reserved;
        }
        RunningTask task = RunningTask.current();
        long held = written + (task == null ? 0 : task.bytesOfGraph());
        return Math.max(free - reserved, Math.min(SMALL_BYTES - held, free - minFree));
    }

    /** Throws unless this thread's job, which has {@code written} so many bytes, may write so many {@code more}. */
    public void require(long written, long more) throws ScratchException {
        if (room(written) < more) {
            throw refusal();
        }
    }

    /** Says why a job cannot write any more, and what to do about it. */
    public ScratchException refusal() {
        return new ScratchException(
                "the disk of " + directory + " is too full for the data that this job spills"
                        + (isKept()
                                ? ", because " + (reserved >> 20) + " MiB must stay free for the journal and other jobs"
                                : "")
                        + "; free up disk space, or set akkord.storage.spill to a directory on a larger disk",
                null);
    }

    /** Whether a task has failed because the disk did not take its temporary files. */
    public static boolean hasCaused(Throwable thrown) {
        return OutOfMemory.hasCause(thrown, ScratchException.class::isInstance);
    }

    /** Returns a stream that refuses to write into the reserve. */
    public OutputStream guard(OutputStream file) {
        return new FilterOutputStream(file) {
            private long written;
            private long allowed;

            @Override
            public void write(int oneByte) throws IOException {
                write(new byte[] {(byte) oneByte}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                if (written + length > allowed) {
                    require(written, length);
                    allowed = written + Math.max(length, ScratchOutput.CHECK_EVERY_BYTES);
                }
                out.write(bytes, from, length);
                written += length;
            }
        };
    }

    @Override
    public void close() {}
}
