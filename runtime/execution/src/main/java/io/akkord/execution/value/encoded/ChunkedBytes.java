package io.akkord.execution.value.encoded;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Bytes in memory that may exceed the size of an array. They are written once, without being moved, and can then be read by any thread. */
public final class ChunkedBytes extends OutputStream {
    private static final int CHUNK = 1 << 18;

    private final List<byte[]> chunks = new ArrayList<>();
    private final long capacity;
    private long size;

    public ChunkedBytes(long capacity) {
        this.capacity = capacity;
    }

    public long size() {
        return size;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        if (size + length > capacity) {
            throw new IOException(
                    "the value has more than the " + capacity + " bytes that it had when it was measured");
        }
        for (int done = 0; done < length; ) {
            int offset = (int) (size % CHUNK);
            if (offset == 0) {
                chunks.add(new byte[(int) Math.min(CHUNK, capacity - size)]);
            }
            int step = Math.min(length - done, CHUNK - offset);
            System.arraycopy(bytes, from + done, chunks.get(chunks.size() - 1), offset, step);
            done += step;
            size += step;
        }
    }

    /** Reads a range, or as much of it as exists. */
    public InputStream open(long from, long length) {
        List<InputStream> pieces = new ArrayList<>();
        long end = Math.min(size, from + length);
        for (long at = from; at < end; at += CHUNK - at % CHUNK) {
            pieces.add(new ByteArrayInputStream(
                    chunks.get((int) (at / CHUNK)), (int) (at % CHUNK), (int) Math.min(CHUNK, end - at)));
        }
        return new SequenceInputStream(Collections.enumeration(pieces));
    }
}
