package io.akkord.stream.internal.state;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.stream.internal.store.SortedStore;
import io.akkord.stream.internal.store.Transaction;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The records that wait for the watermark, as a priority queue of encoded entries.
 *
 * <p>This is an external merge sort. What a batch leaves is stored in sorted runs, each under the key of its first entry, so the
 * store handles one entry for dozens of records. A batch merges the runs that it has begun, and stores their rests again.
 */
final class RecordBuffer {

    /** A batch may begin a run of each earlier batch, so longer ones would cost memory and rewriting. */
    private static final int RUN_BYTES = 4 << 10;

    private static final Comparator<Map.Entry<byte[], byte[]>> ORDER =
            Map.Entry.comparingByKey(Arrays::compareUnsigned);

    private final Transaction transaction;
    private final Transaction.Queue singles;
    private final Transaction.Queue runs;
    private final Queue<Run> begun = new PriorityQueue<>(Comparator.comparing((Run run) -> run.first, ORDER));

    /** The first run in the store. */
    private @Nullable Run next;

    private static final class Run {
        private final byte[] bytes;
        private final PackedReader in;
        private Map.Entry<byte[], byte[]> first;
        private int start;

        Run(byte[] bytes) {
            this.bytes = bytes;
            this.in = new PackedReader(bytes);
            this.first = read(in);
        }

        boolean advance() {
            start = in.position();
            if (in.atEnd()) {
                return false;
            }
            first = read(in);
            return true;
        }
    }

    /** @param firstTime no stored record is earlier */
    RecordBuffer(Transaction transaction, long firstTime) {
        this.transaction = transaction;
        this.singles = transaction.queue(
                KeySpace.BUFFER.start().sortableLong(firstTime).toBytes());
        this.runs =
                transaction.queue(KeySpace.RUNS.start().sortableLong(firstTime).toBytes());
        findNext();
    }

    private static Map.Entry<byte[], byte[]> read(PackedReader in) {
        return Map.entry(in.sized(), in.sized());
    }

    private static byte[] keyOfRun(Map.Entry<byte[], byte[]> first) {
        return KeySpace.RUNS
                .start()
                .raw(first.getKey(), 1, first.getKey().length - 1)
                .toBytes();
    }

    private void findNext() {
        Map.Entry<byte[], byte[]> stored = runs.peek();
        next = stored == null ? null : new Run(stored.getValue());
    }

    void add(Map.Entry<byte[], byte[]> entry) {
        transaction.put(entry.getKey(), entry.getValue());
    }

    void addAll(List<Map.Entry<byte[], byte[]>> entries) {
        entries.sort(ORDER);
        for (int at = 0; at < entries.size(); ) {
            byte[] key = keyOfRun(entries.get(at));
            PackedWriter run = new PackedWriter(RUN_BYTES);
            for (; at < entries.size() && run.size() < RUN_BYTES; at++) {
                run.sized(entries.get(at).getKey()).sized(entries.get(at).getValue());
            }
            transaction.put(key, run.toBytes());
        }
        findNext();
    }

    Map.@Nullable Entry<byte[], byte[]> peek() {
        return least(least(singles.peek(), next), begun.peek());
    }

    private static Map.@Nullable Entry<byte[], byte[]> least(
            Map.@Nullable Entry<byte[], byte[]> entry, @Nullable Run run) {
        return run != null && (entry == null || ORDER.compare(run.first, entry) < 0) ? run.first : entry;
    }

    /** @param first what {@link #peek} has returned */
    void remove(Map.Entry<byte[], byte[]> first) {
        Run run = begun.peek();
        if (run != null && ORDER.compare(run.first, first) == 0) {
            begun.remove();
        } else if (next != null && ORDER.compare(next.first, first) == 0) {
            run = next;
            transaction.delete(keyOfRun(first));
            findNext();
        } else {
            transaction.delete(first.getKey());
            return;
        }
        if (run.advance()) {
            begun.add(run);
        }
    }

    /** Stores the rests of the runs that were begun. */
    void flush() {
        begun.forEach(run ->
                transaction.put(keyOfRun(run.first), Arrays.copyOfRange(run.bytes, run.start, run.bytes.length)));
        begun.clear();
        findNext();
    }

    /** Returns the entries of a store with the records of each run in its place. */
    static SortedStore.Cursor unpacked(SortedStore.Cursor stored) {
        Deque<Map.Entry<byte[], byte[]>> records = new ArrayDeque<>();
        return new SortedStore.Cursor() {
            @Override
            public Map.@Nullable Entry<byte[], byte[]> next() {
                Map.Entry<byte[], byte[]> entry = records.isEmpty() ? stored.next() : records.remove();
                if (entry == null || !KeySpace.RUNS.contains(entry.getKey())) {
                    return entry;
                }
                for (PackedReader in = new PackedReader(entry.getValue()); !in.atEnd(); ) {
                    records.add(read(in));
                }
                return records.remove();
            }

            @Override
            public void close() {
                stored.close();
            }
        };
    }
}
