package io.akkord.storage.internal;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.util.Arrays;

/**
 * Reads many small ranges of one file with few requests. The prefetch size doubles, up to 8 MiB, while reads move
 * forward in small steps, and is reset by a distant seek. Instances are not thread-safe.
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

    /** Creates a reader for the given file version, without fetching any data. */
    public ReadAhead(Storage storage, StoredFile file) {
        this.storage = storage;
        this.file = file;
    }

    /** Returns the size of the file in bytes. */
    public long size() {
        return file.size();
    }

    /** Reads a byte range like {@link Storage#read}, using prefetched data where possible. */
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
