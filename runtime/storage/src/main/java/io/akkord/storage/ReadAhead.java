package io.akkord.storage;

import java.io.IOException;
import java.util.Arrays;

/**
 * Many small ranges of one file by few requests. While each range lies soon behind what was fetched last, twice as much is
 * fetched as then; a jump begins small again. For one thread.
 */
public final class ReadAhead {
    private static final int LEAST_BYTES = 1 << 12;
    private static final int MOST_BYTES = 1 << 23;
    /** A gap of so many bytes takes about as long to fetch as another request takes to be answered. */
    private static final int NEAR_BYTES = 1 << 20;

    private final Storage storage;
    private final StoredFile file;
    private byte[] window = {};
    private long start;

    public ReadAhead(Storage storage, StoredFile file) {
        this.storage = storage;
        this.file = file;
    }

    public long size() {
        return file.size();
    }

    /** As {@link Storage#read}. */
    public byte[] read(long offset, int length) throws IOException {
        int within = (int) Math.max(0, Math.min(length, file.size() - offset));
        if (within == 0) {
            return new byte[0];
        }
        long end = start + window.length;
        if (offset < start || offset + within > end) {
            boolean goesOn = offset >= start && offset - end <= NEAR_BYTES;
            long ahead = Math.max(LEAST_BYTES, goesOn ? Math.min(2L * window.length, MOST_BYTES) : 0);
            window = storage.read(file, offset, (int) Math.max(within, ahead));
            start = offset;
        }
        int from = (int) (offset - start);
        return Arrays.copyOfRange(window, from, from + within);
    }
}
