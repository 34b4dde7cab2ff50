package io.akkord.samples.chaos.clock;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * What stands in for the JDK's clocks in a JVM with the {@link ClockAgent}. How far they are shifted is in a file that is mapped into
 * the memory of both processes, so that one that is stopped has its new time when it goes on. Safe for use by several threads.
 */
public final class ShiftedClock {

    /** Where the file has the shift of the wall clock, in milliseconds. */
    static final int WALL = 0;

    /** Where it has the shift of the monotonic clock, in nanoseconds. */
    static final int MONOTONIC = Long.BYTES;

    private static final VarHandle LONG = MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final long MILLIS_A_SECOND = 1000;
    private static final long NANOS_A_MILLISECOND = 1_000_000;

    private static volatile ByteBuffer shifts = ByteBuffer.allocateDirect(2 * Long.BYTES);

    private ShiftedClock() {}

    /** In place of {@code System.currentTimeMillis}. */
    public static long currentTimeMillis() {
        return System.currentTimeMillis() + (long) LONG.getVolatile(shifts, WALL);
    }

    /** In place of {@code System.nanoTime}. */
    public static long nanoTime() {
        return System.nanoTime() + (long) LONG.getVolatile(shifts, MONOTONIC);
    }

    /** In place of the JDK's internal {@code VM.getNanoTimeAdjustment}: nanoseconds since so many seconds after 1970. */
    public static long getNanoTimeAdjustment(long offsetSeconds) {
        return (currentTimeMillis() - offsetSeconds * MILLIS_A_SECOND) * NANOS_A_MILLISECOND;
    }

    /** Shifts the clocks by what a file says from now on. */
    static void follow(Path file) throws IOException {
        shifts = map(file);
    }

    /** The shifts in a file, which is made with none if there is no such file. */
    static ByteBuffer map(Path file) throws IOException {
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            return channel.map(FileChannel.MapMode.READ_WRITE, 0, 2 * Long.BYTES);
        }
    }
}
