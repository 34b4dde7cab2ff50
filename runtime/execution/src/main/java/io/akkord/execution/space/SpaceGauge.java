package io.akkord.execution.space;

import io.akkord.core.space.FreeSpace;
import io.akkord.core.space.SpaceLevel;
import io.akkord.core.space.SpaceLimits;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The free space of the disks that a node writes to, and what it allows. Read again when it is asked for, at most every
 * 20 ms; reading takes a few microseconds. Safe for use by several threads.
 */
public final class SpaceGauge implements FreeSpace {

    private static final long FRESH_NANOS = 20_000_000;

    /** A write that fails halfway is worse than none. */
    private static final long MIN_COMMIT_BYTES = 256 << 10;

    private final LongSupplier gauge;
    private final String where;
    private final SpaceLimits limits;
    private long free;
    private long readNanos = System.nanoTime() - FRESH_NANOS - 1;
    private SpaceLevel level = SpaceLevel.AMPLE;
    private @Nullable Ballast ballast;

    /**
     * A gauge of any sort.
     *
     * @param gauge gives free bytes
     * @param where what people are told about the place
     */
    public SpaceGauge(LongSupplier gauge, String where, SpaceLimits limits) {
        this.gauge = gauge;
        this.where = where;
        this.limits = limits;
    }

    /** The least free space of the disks on which the directories are, or will be. */
    public static SpaceGauge of(List<Path> directories, SpaceLimits limits) {
        List<File> files = directories.stream().map(SpaceGauge::existing).toList();
        return new SpaceGauge(() -> leastFree(files), String.valueOf(directories.getFirst()), limits);
    }

    /** A gauge that always shows enough. */
    public static SpaceGauge unlimited() {
        return new SpaceGauge(() -> Long.MAX_VALUE, "", SpaceLimits.NONE);
    }

    /** Keeps a file of that name while there is ample space, to be deleted when a cancellation needs the room. */
    public synchronized SpaceGauge withBallast(Path file) {
        ballast = new Ballast(file);
        return this;
    }

    /** Whether two directories are, or will be, on the same disk. That is assumed if it cannot be found out. */
    public static boolean mayShareDisk(Path one, Path other) {
        try {
            return Files.getFileStore(existing(one).toPath())
                    .equals(Files.getFileStore(existing(other).toPath()));
        } catch (IOException _) {
            return true;
        }
    }

    private static long leastFree(List<File> files) {
        long least = Long.MAX_VALUE;
        for (File file : files) {
            least = Math.min(least, file.getUsableSpace());
        }
        return least;
    }

    private static File existing(Path directory) {
        File file = directory.toAbsolutePath().toFile();
        while (!file.exists() && file.getParentFile() != null) {
            file = file.getParentFile();
        }
        return file;
    }

    /** What may go on now. */
    public synchronized SpaceLevel level() {
        long now = System.nanoTime();
        if (now - readNanos > FRESH_NANOS) {
            readNanos = now;
            free = gauge.getAsLong();
            level = limits.level(free, level);
            if (ballast != null && level.compareTo(SpaceLevel.NO_DISPATCH) < 0) {
                ballast.restore();
            }
        }
        return level;
    }

    public long freeBytes() {
        return gauge.getAsLong();
    }

    @Override
    public boolean isAtLeast(SpaceLevel forbidding) {
        return level().compareTo(forbidding) >= 0;
    }

    @Override
    public synchronized boolean makeRoomToCancel() {
        if (ballast != null && gauge.getAsLong() < Ballast.BYTES) {
            ballast.drop();
        }
        return gauge.getAsLong() >= MIN_COMMIT_BYTES;
    }

    @Override
    public synchronized String refusal() {
        return "new graphs are rejected: the disk of " + where + " has " + (free >> 20)
                + " MiB free, below the minimum of "
                + (limits.admission() >> 20)
                + " MiB (akkord.storage.stop-admission-below); free up disk space, for"
                + " example by cancelling the jobs that write to it or with \"akkord journal prune --keep N --cluster HOST:PORT\", and submit again";
    }

    @Override
    public synchronized String pause() {
        return "paused: the disk of " + where + " has " + (free >> 20) + " MiB free, below the minimum of "
                + (limits.dispatch() >> 20)
                + " MiB (akkord.storage.pause-dispatch-below); free up disk space, and the graph resumes automatically";
    }

    /** Whether so many bytes can be written without coming near the end of the disk. */
    public boolean hasRoom(long bytes) {
        return gauge.getAsLong() - bytes >= limits.dispatch() / 2;
    }
}
