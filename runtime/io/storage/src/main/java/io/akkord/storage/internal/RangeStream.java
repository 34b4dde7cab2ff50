package io.akkord.storage.internal;

import io.akkord.storage.internal.store.BlockStream;
import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.Store;
import java.io.IOException;
import java.io.InputStream;

/** A range of one version of a file: exactly its bytes, or an error at the latest when the stream is closed. */
public final class RangeStream extends BlockStream {
    private final Store store;
    private final Entry file;
    private final InputStream in;
    private long left;

    public RangeStream(Store store, Entry file, long offset, long length) throws IOException {
        // On the web, a check for no bytes could cost a whole download.
        if ((length == 0 && !file.location().isWeb()) || !store.readsOneVersion()) {
            store.requireUnchanged(file);
        }
        this.store = store;
        this.file = file;
        this.left = length;
        this.in = length == 0 ? nullInputStream() : store.open(file, offset, length);
    }

    @Override
    protected int readSome(byte[] into, int offset, int length) throws IOException {
        if (left == 0) {
            return -1;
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
        if (!store.readsOneVersion()) {
            store.requireUnchanged(file);
        }
    }
}
