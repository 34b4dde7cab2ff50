package io.akkord.table.internal.source.cell;

import io.akkord.table.internal.source.TableFacts;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Estimates from the first values of a column how many different ones it has, and how long they are. */
final class ValueCounter {
    private static final int COUNTED = 2048;
    private static final int TEXT_BYTES = 16;

    private int[] hashes = new int[8];
    private int count;
    private long bytes;

    void add(byte[] text, int from, int to) {
        if (count < COUNTED) {
            hashes = count < hashes.length ? hashes : Arrays.copyOf(hashes, 2 * count);
            hashes[count++] = ByteBuffer.wrap(text, from, to - from).hashCode();
            bytes += to - from;
        }
    }

    /** Among n draws from d values that are equally likely, about n² / 2d are repetitions, as long as these are few. */
    TableFacts.Statistics statistics(CellType type, long rows) {
        long seen = Arrays.stream(hashes, 0, count).distinct().count();
        long ifFewRepeat = seen == count ? rows : (long) count * count / (2 * (count - seen));
        long distinct = count >= rows || 2 * seen < count ? seen : ifFewRepeat;
        return new TableFacts.Statistics(
                Math.max(1, Math.min(rows, distinct)),
                type.kind() == CellType.Kind.TEXT ? TEXT_BYTES + (int) (bytes / Math.max(1, count)) : Long.BYTES);
    }
}
