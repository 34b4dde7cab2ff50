package io.akkord.table.internal.source.text;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.IOException;

/** Goes through the stored bytes of a file, and fetches them in blocks that grow. For one thread. */
public final class ByteScan {
    private static final int MIN_BLOCK = 8 << 10;
    private static final int MAX_BLOCK = 1 << 20;

    private final Storage storage;
    private final StoredFile file;
    private long blockStart;
    private byte[] block = {};
    private int at;

    ByteScan(Storage storage, StoredFile file, long from) {
        this.storage = storage;
        this.file = file;
        this.blockStart = from;
    }

    /** Of the next byte. */
    public long position() {
        return blockStart + at;
    }

    /** The next byte, which stays the next; -1 at the end. */
    public int peek() throws IOException {
        if (at == block.length) {
            blockStart += at;
            at = 0;
            block = storage.read(file, blockStart, Math.min(MAX_BLOCK, MIN_BLOCK + 8 * block.length));
        }
        return at < block.length ? block[at] & 0xff : -1;
    }

    public int next() throws IOException {
        int next = peek();
        at += next < 0 ? 0 : 1;
        return next;
    }

    /** Goes to the next such byte, but not beyond an offset, and gives the last byte that it has passed, or -1. */
    public int passUpTo(int wanted, long limit) throws IOException {
        int last = -1;
        while (position() < limit && peek() >= 0 && peek() != wanted) {
            int end = (int) Math.min(block.length, limit - blockStart);
            int found = at;
            while (found < end && block[found] != wanted) {
                found++;
            }
            at = found;
            last = block[at - 1] & 0xff;
        }
        return last;
    }

    /** @param passed what {@link #next} has just given */
    public boolean hasEndedLine(int passed) throws IOException {
        return passed < 0 || passed == '\n' || (passed == '\r' && peek() != '\n');
    }

    /** Goes past the next line end, and gives the last byte before it that is no white space, or -1. */
    public int passLine() throws IOException {
        int last = -1;
        for (int next = next(); !hasEndedLine(next); next = next()) {
            last = next > ' ' ? next : last;
        }
        return last;
    }
}
