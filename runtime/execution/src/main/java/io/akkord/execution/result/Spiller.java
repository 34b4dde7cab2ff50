package io.akkord.execution.result;

import io.akkord.api.internal.memory.DiskReserve;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.encoded.EncodedValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the bytes in memory and moves results to disk when they are too many: from above the limit down to nine tenths
 * of it, those first whose size times the time since their last use is greatest. Results below 4 KiB stay in memory: a
 * file for each would cost more than it frees.
 */
final class Spiller implements MemoryAccount {

    private static final Logger log = LoggerFactory.getLogger(Spiller.class);
    static final int LEAST_BYTES = 4096;
    /** Blobs are spilled with their result, and free no heap. */
    private static final int MOST_WRITTEN_FOR_ONE = 256;

    /** Copies of parts share a file up to about this size. */
    private static final int SHARED_FILE_BYTES = 16 << 20;

    private static final double LOW_WATER = 0.9;
    private static final long PAUSE_AFTER_FAILURE_NANOS = 1_000_000_000L;

    private record Candidate(HeldResult held, double weight) {}

    private final Function<String, ValueCodec> codecs;
    private final @Nullable SpillDirectory directory;
    private final long limit;
    private final LongAdder used = new LongAdder();
    private final AtomicLong onDisk = new AtomicLong();
    private final Set<HeldResult> candidates = ConcurrentHashMap.newKeySet();
    private final DiskReserve reserve;
    private volatile long pausedUntil = System.nanoTime();
    private volatile @Nullable IOException failure;

    Spiller(Function<String, ValueCodec> codecs, @Nullable SpillDirectory directory, long limit, DiskReserve reserve) {
        this.reserve = reserve;
        this.codecs = codecs;
        this.directory = directory;
        this.limit = limit;
    }

    @Override
    public void enteredMemory(HeldResult held) {
        used.add(held.heapBytes());
        if (held.heapBytes() >= Math.max(LEAST_BYTES, held.size() / MOST_WRITTEN_FOR_ONE)) {
            candidates.add(held);
        }
    }

    @Override
    public void leftMemory(HeldResult held) {
        used.add(-held.heapBytes());
        if (held.size() >= LEAST_BYTES) {
            candidates.remove(held);
        }
    }

    @Override
    public void enteredDisk(long bytes) {
        onDisk.addAndGet(bytes);
    }

    @Override
    public void leftDisk(long bytes) {
        onDisk.addAndGet(-bytes);
    }

    long used() {
        return used.sum();
    }

    long onDisk() {
        return onDisk.get();
    }

    /** Why the results in memory exceed the limit; null if they do not, or have yet to be spilled. */
    @Nullable
    IOException obstacle() {
        return failure != null && used.sum() > limit ? failure : null;
    }

    /** Results were deleted, so the disk may take others at once. */
    void resume() {
        if (failure != null) {
            pausedUntil = System.nanoTime();
            failure = null;
        }
    }

    /** Spills until there is room, in this thread; several threads that want room wait for one another. */
    void makeRoom() {
        if (used.sum() > limit && !candidates.isEmpty()) {
            spillDown();
        }
    }

    private synchronized void spillDown() {
        long now = System.nanoTime();
        if (used.sum() <= limit || now - pausedUntil < 0) {
            return;
        }
        candidates.forEach(HeldResult::releaseIfDeferred);
        List<Candidate> order = new ArrayList<>();
        candidates.forEach(held -> order.add(new Candidate(held, held.weight(now))));
        order.sort(Comparator.comparingDouble(Candidate::weight).reversed());
        if (!spillInOrder(order)) {
            pausedUntil = System.nanoTime() + PAUSE_AFTER_FAILURE_NANOS;
        }
    }

    private boolean spillInOrder(List<Candidate> order) {
        List<HeldResult> parts = new ArrayList<>();
        long partBytes = 0;
        for (int i = 0; i < order.size() && used.sum() - partBytes > limit * LOW_WATER; i++) {
            HeldResult held = order.get(i).held();
            if (held.isEncodedPart()) {
                parts.add(held);
                partBytes += held.size();
            } else if (!spill(List.of(held))) {
                return false;
            }
            if (partBytes >= SHARED_FILE_BYTES) {
                if (!spill(parts)) {
                    return false;
                }
                parts.clear();
                partBytes = 0;
            }
        }
        return spill(parts);
    }

    /** Spills them to one file; false if the disk would not take it. */
    private boolean spill(List<HeldResult> all) {
        if (all.isEmpty()) {
            return true;
        }
        long size = all.stream().mapToLong(HeldResult::size).sum();
        try {
            requireDisk(size);
            write(all);
            failure = null;
            return true;
        } catch (IOException e) {
            failure = e;
            log.warn("a result of {} bytes could not be spilled and stays in memory: {}", size, e.toString());
            return false;
        } catch (RuntimeException e) {
            log.warn("a result of {} bytes cannot be encoded any more and stays in memory", size, e);
            all.forEach(candidates::remove);
            return true;
        }
    }

    private void write(List<HeldResult> all) throws IOException {
        List<HeldResult> unwritten = new ArrayList<>();
        List<EncodedValue.Content> contents = new ArrayList<>();
        for (HeldResult held : all) {
            HeldResult.View view = held.view();
            SpillFile before = view.file();
            if (before != null) {
                held.spilled(before);
            } else if (view.isInMemory()) {
                unwritten.add(held);
                contents.add(content(held.graph(), view));
            }
        }
        List<SpillFile> written = contents.isEmpty() ? List.of() : writeFiles(contents);
        for (int i = 0; i < written.size(); i++) {
            if (!unwritten.get(i).spilled(written.get(i))) {
                written.get(i).delete();
            }
        }
    }

    /** With the graph's codec, so that a result is sent with the same bytes from memory and from disk. */
    private EncodedValue.Content content(String graph, HeldResult.View view) {
        byte[] encoded = view.encoded();
        if (encoded != null) {
            return EncodedValue.of(encoded).content();
        }
        return Objects.requireNonNull(view.value()).content(codecs.apply(graph));
    }

    void requireDisk(long bytes) throws IOException {
        reserve.require(onDisk.get(), bytes);
    }

    List<SpillFile> writeFiles(List<EncodedValue.Content> contents) throws IOException {
        if (directory == null) {
            throw new IOException("this worker has no spill directory");
        }
        return SpillFile.write(directory, contents);
    }
}
