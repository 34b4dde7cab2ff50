package io.akkord.storage;

import io.akkord.storage.store.Entry;
import io.akkord.storage.store.Store;
import java.io.IOException;
import java.io.InputStream;

/** A range of one version of a file: exactly its bytes, or an error at the latest when the stream is closed. */
final class RangeStream extends InputStream {
    private final Store store;
    private final Entry file;
    private final InputStream in;
    private long left;

    RangeStream(Store store, Entry file, long offset, long length) throws IOException {
        store.requireUnchanged(file);
        this.store = store;
        this.file = file;
        this.left = length;
        this.in = store.open(file, offset, length);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (left == 0) {
            return length == 0 ? 0 : -1;
        }
        int count = in.read(into, offset, (int) Math.min(length, left));
        if (count < 0) {
            throw file.changed();
        }
        left -= count;
        return count;
    }

    @Override
    public void close() throws IOException {
        in.close();
        store.requireUnchanged(file);
    }
}
