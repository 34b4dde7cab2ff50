package io.akkord.persistence.leveldb.engine;

import io.akkord.persistence.leveldb.file.KeyVersion;
import java.io.IOException;
import java.util.Map;
import java.util.NoSuchElementException;
import org.iq80.leveldb.DBIterator;
import org.jspecify.annotations.Nullable;

/** Walks through a view. The journal never walks backwards. A failure is repeated until the next seek. For one thread. */
final class ForwardIterator implements DBIterator {

    private final View view;
    private final boolean ownsView;
    private final boolean fillsCache;
    private @Nullable Cursor cursor;
    private @Nullable KeyVersion ahead;

    ForwardIterator(View view, boolean ownsView, boolean fillsCache) {
        this.view = view;
        this.ownsView = ownsView;
        this.fillsCache = fillsCache;
    }

    @Override
    public void seek(byte[] key) {
        cursor = view.from(key.clone(), fillsCache);
        ahead = null;
    }

    @Override
    public void seekToFirst() {
        seek(new byte[0]);
    }

    private @Nullable KeyVersion ahead() {
        if (cursor == null) {
            cursor = view.from(new byte[0], fillsCache);
        }
        try {
            while (ahead == null) {
                KeyVersion next = cursor.next();
                if (next == null) {
                    return null;
                }
                ahead = next.isDeletion() ? null : next;
            }
            return ahead;
        } catch (IOException e) {
            cursor = () -> {
                throw e;
            };
            throw JavaLevelDb.failure(e);
        }
    }

    @Override
    public boolean hasNext() {
        return ahead() != null;
    }

    @Override
    public Map.Entry<byte[], byte[]> peekNext() {
        KeyVersion next = ahead();
        if (next == null) {
            throw new NoSuchElementException();
        }
        return Map.entry(next.key().clone(), next.value().clone());
    }

    @Override
    public Map.Entry<byte[], byte[]> next() {
        Map.Entry<byte[], byte[]> next = peekNext();
        ahead = null;
        return next;
    }

    @Override
    public void close() {
        if (ownsView) {
            view.close();
        }
    }

    @Override
    public boolean hasPrev() {
        throw backwards();
    }

    @Override
    public Map.Entry<byte[], byte[]> prev() {
        throw backwards();
    }

    @Override
    public Map.Entry<byte[], byte[]> peekPrev() {
        throw backwards();
    }

    @Override
    public void seekToLast() {
        throw backwards();
    }

    private static UnsupportedOperationException backwards() {
        return new UnsupportedOperationException("the Java engine of the journal iterates forwards only");
    }
}
