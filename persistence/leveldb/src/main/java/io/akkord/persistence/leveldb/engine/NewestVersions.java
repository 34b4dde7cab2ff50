package io.akkord.persistence.leveldb.engine;

import io.akkord.persistence.leveldb.file.KeyVersion;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Merges cursors with a heap, and gives for each key its newest version up to a sequence number, which may be a deletion. A
 * step costs the logarithm of the number of cursors for each version that it passes.
 */
final class NewestVersions implements Cursor {

    private record Head(KeyVersion version, Cursor rest) {}

    private final Queue<Head> heads = new PriorityQueue<>(Comparator.comparing(Head::version));

    /** The cursors without a head. They advance only on demand, so damage behind the last wanted key does no harm. */
    private final Queue<Cursor> unread;

    private final long lastSequence;
    private @Nullable KeyVersion given;

    NewestVersions(List<Cursor> cursors, long lastSequence) {
        this.unread = new ArrayDeque<>(cursors);
        this.lastSequence = lastSequence;
    }

    @Override
    public @Nullable KeyVersion next() throws IOException {
        for (KeyVersion next = smallest(); next != null; next = smallest()) {
            if (next.sequence() <= lastSequence && (given == null || given.compareKeyTo(next.key()) != 0)) {
                given = next;
                return next;
            }
        }
        return null;
    }

    private @Nullable KeyVersion smallest() throws IOException {
        for (Cursor cursor = unread.poll(); cursor != null; cursor = unread.poll()) {
            KeyVersion version = cursor.next();
            if (version != null) {
                heads.add(new Head(version, cursor));
            }
        }
        Head head = heads.poll();
        if (head == null) {
            return null;
        }
        unread.add(head.rest());
        return head.version();
    }
}
