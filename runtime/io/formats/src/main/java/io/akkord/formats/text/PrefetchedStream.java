package io.akkord.formats.text;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Reads a file whose first bytes are in memory, and asks for the rest only if the reader gets that far. */
final class PrefetchedStream extends InputStream {
    private final Storage storage;
    private final StoredFile file;
    private final long end;
    private long requested;
    private InputStream current;

    PrefetchedStream(Storage storage, StoredFile file, byte[] first, long end) {
        this.storage = storage;
        this.file = file;
        this.end = end;
        this.requested = Math.min(first.length, end);
        this.current = new ByteArrayInputStream(first, 0, (int) requested);
    }

    @Override
    public int read() throws IOException {
        int next = current.read();
        return next < 0 && openRest() ? current.read() : next;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        int count = current.read(into, offset, length);
        return count < 0 && openRest() ? current.read(into, offset, length) : count;
    }

    private boolean openRest() throws IOException {
        if (requested == end) {
            return false;
        }
        current = storage.open(file, requested, end - requested);
        requested = end;
        return true;
    }

    @Override
    public void close() throws IOException {
        current.close();
    }
}
