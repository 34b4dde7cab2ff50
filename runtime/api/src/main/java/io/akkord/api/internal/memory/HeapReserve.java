package io.akkord.api.internal.memory;

import java.lang.ref.SoftReference;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the runtime's threads from allocating while a task or the application fills the heap, because an {@link OutOfMemoryError}
 * hits whichever thread allocates next.
 *
 * <p>The JVM clears all soft references before it throws that error. A softly held block thus gives both a warning and some room.
 * Work that has begun finishes in that room, and further work waits in {@link #awaitRoom} until the memory is free again. If it
 * stays short, the work goes on with a smaller reserve or none, since it may be what frees the memory. This class is thread-safe.
 */
public final class HeapReserve {

    private static final Runtime JVM = Runtime.getRuntime();

    /** A task fills 16 MiB in a few tens of milliseconds. A large heap needs more, because G1 allocates in whole regions. */
    private static final int BYTES =
            Math.clamp(Math.max(JVM.maxMemory() / 512, Math.min(JVM.maxMemory() / 6, 16 << 20)), 1, 64 << 20);

    private static final int MIN_BYTES = 1 << 20;

    /** A full heap still has free bytes that its collector cannot use. */
    private static final long UNUSABLE_BYTES = JVM.maxMemory() / 32;

    private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(25);
    private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** From then on a smaller reserve is enough. It is well below a worker's lease. */
    private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(2_500);

    private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long CALM_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static volatile SoftReference<byte @Nullable []> reserve = new SoftReference<>(null);

    /** The size that the reserve had when it was made, or 0 if work goes on without one. */
    private static volatile int size;

    private static volatile long nextTryNanos = System.nanoTime();

    private static volatile boolean isCalming;
    private static volatile long calmUntilNanos;

    static {
        // Resolving the classes that this uses would allocate.
        pause(0);
    }

    private HeapReserve() {}

    /** Returns at once unless the heap has just been full, and then waits for half a minute at most. It ignores interrupts. */
    public static void awaitRoom() {
        if (isUsedUp() || (size < BYTES && System.nanoTime() - nextTryNanos >= 0)) {
            restore();
        }
    }

    /**
     * As {@link #awaitRoom}, before code that may fill the heap again. The work that has piled up gets a head start, because much
     * of it runs for the first time, and a class or lambda that runs out of memory while it is linked stays unusable.
     */
    public static void awaitCalm() {
        awaitRoom();
        while (isCalming) {
            long left = calmUntilNanos - System.nanoTime();
            if (left <= 0) {
                isCalming = false;
            } else {
                pause(Math.min(left, FIRST_PAUSE_NANOS));
            }
        }
    }

    /** Makes {@link #awaitCalm} wait for a moment from now on. */
    public static void beginCalm() {
        calmUntilNanos = System.nanoTime() + CALM_NANOS;
        isCalming = true;
    }

    /** Runs work when there is room, and again whenever it runs out of memory. It must be safe to repeat from any point. */
    public static void retry(Runnable work) {
        while (true) {
            try {
                awaitRoom();
                work.run();
                return;
            } catch (OutOfMemoryError _) {
                backOff();
            }
        }
    }

    /** Waits after an {@link OutOfMemoryError} until it is worth going on. */
    public static void backOff() {
        pause(FIRST_PAUSE_NANOS);
        awaitRoom();
    }

    private static boolean isUsedUp() {
        return size > 0 && reserve.get() == null;
    }

    private static synchronized void restore() {
        if (isUsedUp()) {
            size = awaitMemory();
        } else if (size < BYTES) {
            size = Math.max(size, allocate(Math.min(BYTES, Math.max(MIN_BYTES, 2 * size))));
        }
        nextTryNanos = System.nanoTime() + FIRST_PAUSE_NANOS;
    }

    private static int awaitMemory() {
        int allocated = allocate(size);
        long waited = 0;
        for (long pause = FIRST_PAUSE_NANOS;
                allocated == 0 && waited < MAX_WAIT_NANOS;
                pause = Math.min(2 * pause, MAX_PAUSE_NANOS)) {
            pause(pause);
            waited += pause;
            // Nothing else would collect what a failed task has left. Probing by allocation could cause the error
            // itself.
            System.gc();
            allocated = allocate(waited < PATIENCE_NANOS ? size : MIN_BYTES);
            beginCalm();
        }
        return allocated;
    }

    /** Makes as large a reserve as fits, and returns its size. It returns 0 if that would be less than so many bytes. */
    private static int allocate(int atLeast) {
        long free = JVM.maxMemory() - JVM.totalMemory() + JVM.freeMemory() - UNUSABLE_BYTES;
        int bytes = Math.clamp(free / 3 * 2, 0, BYTES);
        if (bytes < atLeast) {
            return 0;
        }
        try {
            reserve = new SoftReference<>(new byte[bytes]);
            return bytes;
        } catch (OutOfMemoryError _) {
            return 0;
        }
    }

    private static void pause(long nanos) {
        boolean wasInterrupted = Thread.interrupted();
        LockSupport.parkNanos(nanos);
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
