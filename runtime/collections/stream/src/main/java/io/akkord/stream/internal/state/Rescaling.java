package io.akkord.stream.internal.state;

import io.akkord.api.Operation1;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.stream.internal.store.PartitionId;
import io.akkord.stream.internal.store.Replica;
import io.akkord.stream.internal.store.Replicas;
import io.akkord.stream.internal.store.SortedStore;
import io.akkord.stream.internal.store.StateVersion;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Builds one partition for another parallelism from the former partitions whose ranges of hashes overlap its own. */
public record Rescaling(PartitionId target, int parallelism, long batch)
        implements Operation1<List<Partition>, Partition> {
    private static final int CHUNK_BYTES = 1 << 20;

    @Override
    public Partition apply(List<Partition> former) throws Exception {
        int first = target.index() * former.size() / parallelism;
        int last = ((target.index() + 1) * former.size() - 1) / parallelism;
        List<Partition> overlapping = former.subList(first, last + 1);
        if (overlapping.stream().allMatch(partition -> partition.version().isEmpty())) {
            return Partition.EMPTY;
        }
        AtomicLong held = new AtomicLong();
        StateVersion version = Replicas.ofWorker().use(target, StateVersion.EMPTY, replica -> {
            PackedWriter lineage = new PackedWriter().signed(parallelism);
            for (Partition partition : overlapping) {
                copy(partition.version(), replica, held);
                lineage.sizedText(partition.version().head());
            }
            return replica.snapshot(batch, lineage.toBytes());
        });
        return new Partition(
                version,
                overlapping.stream().mapToLong(Partition::firstTimer).min().orElseThrow(),
                overlapping.stream().mapToLong(Partition::firstBuffered).min().orElseThrow(),
                held.get(),
                overlapping.stream()
                        .flatMap(partition -> partition.firstClockTimer().stream())
                        .min(Long::compare));
    }

    private void copy(StateVersion version, Replica to, AtomicLong held) throws IOException {
        try (Replica from = new Replica(target)) {
            from.moveTo(version);
            try (SortedStore.Cursor entries = RecordBuffer.unpacked(from.store().scanAll())) {
                for (byte[] chunk = nextChunk(entries, held); chunk.length > 0; chunk = nextChunk(entries, held)) {
                    to.apply(new PackedReader(chunk));
                }
            }
        }
    }

    private byte[] nextChunk(SortedStore.Cursor entries, AtomicLong held) throws InterruptedIOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException();
        }
        PackedWriter chunk = new PackedWriter();
        for (long bytes = 0; bytes < CHUNK_BYTES; ) {
            Map.Entry<byte[], byte[]> entry = entries.next();
            if (entry == null) {
                break;
            }
            if (StateKey.partitionOfHash(KeySpace.atHash(entry.getKey()).fixedInt(), parallelism) == target.index()) {
                chunk.sized(entry.getKey()).sized(entry.getValue());
                held.addAndGet(KeySpace.BUFFER.contains(entry.getKey()) ? 1 : 0);
                bytes += entry.getKey().length + entry.getValue().length;
            }
        }
        return chunk.toBytes();
    }
}
