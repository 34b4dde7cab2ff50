package io.akkord.stream.kafka;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.SourceRecord;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps the records that a survey has fetched until the same worker reads them. Safe for use by several threads. */
final class FetchedRanges implements AutoCloseable {

    private static final long MOST_BYTES =
            Math.min(128 << 20, Runtime.getRuntime().maxMemory() / 8);
    private static final int RECORD_OVERHEAD = 130;

    /** A range that is older was probably read by another worker. */
    private static final Duration EXPIRY = Duration.ofSeconds(10);

    private record Key(Topic topic, Range range) {}

    private record Kept(List<SourceRecord> records, long bytes, long nanos) {}

    private final Map<Key, Kept> ranges = new LinkedHashMap<>();
    private long bytes;

    static FetchedRanges ofWorker() {
        return WorkerEnvironment.current().shared(FetchedRanges.class, FetchedRanges::new);
    }

    synchronized void put(Topic topic, Range range, Fetcher.Cursor fetched) {
        Kept kept = new Kept(
                fetched.records, fetched.bytes + RECORD_OVERHEAD * (fetched.records.size() + 1L), System.nanoTime());
        if (ranges.putIfAbsent(new Key(topic, range), kept) == null) {
            bytes += kept.bytes;
        }
    }

    synchronized Optional<List<SourceRecord>> take(Topic topic, Range range) {
        Kept kept = ranges.remove(new Key(topic, range));
        bytes -= kept == null ? 0 : kept.bytes;
        return Optional.ofNullable(kept).map(Kept::records);
    }

    synchronized void evict() {
        for (Iterator<Kept> all = ranges.values().iterator(); all.hasNext(); ) {
            Kept oldest = all.next();
            if (bytes <= MOST_BYTES && System.nanoTime() - oldest.nanos < EXPIRY.toNanos()) {
                return;
            }
            bytes -= oldest.bytes;
            all.remove();
        }
    }

    @Override
    public synchronized void close() {
        ranges.clear();
    }
}
