package io.akkord.execution.worker;

import io.akkord.api.GraphId;
import io.akkord.api.OperationRefusedException;
import io.akkord.api.internal.Surroundings;
import io.akkord.api.internal.scratch.ScratchFile;
import io.akkord.core.message.Completions;
import io.akkord.core.worker.link.SupervisorLinks;
import io.akkord.core.worker.state.Outcome;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.checkpoint.ResultBytes;
import io.akkord.execution.checkpoint.StoreAwayException;
import io.akkord.execution.fetch.TransferListener.Way;
import io.akkord.execution.result.ResultSnapshot;
import io.akkord.execution.rows.FileRows;
import io.akkord.execution.task.TaskBody;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.ValueDigest;
import io.akkord.execution.value.encoded.EncodedValue;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Encodes what a body has returned as far as it must travel, and stores it durably if it must be; in the slot's thread.
 *
 * @param beforeStoring runs before the first write, which is repeated for as long as the store is away
 * @param beforeVisible runs before anybody can see a stored result; if it throws, nobody does
 */
public record ResultEncoder(Worker worker, Runnable beforeStoring, Runnable beforeVisible) {
    private static final byte[] NOT_INLINE = {};

    /** A coordinator puts a deleted marker back only after it was asked again, so one miss proves no separate directory. */
    private static final int MISSES_BEFORE_REFUSAL = 5;

    /** A result as it is kept; of an impure task it may be the one that another attempt has stored. */
    public record Encoded(
            ResultSnapshot value, long size, int digest, byte place, byte[] inline, List<ScratchFile> files) {
        public Outcome outcome(long startMicros, long runNanos, long waitNanos) {
            return new Outcome(startMicros, micros(runNanos), micros(waitNanos), size, digest, place, inline);
        }

        private static int micros(long nanos) {
            return Math.clamp(nanos / 1000, 0, Integer.MAX_VALUE);
        }

        static Encoded inline(ResultSnapshot value, byte[] bytes) {
            return new Encoded(
                    value, bytes.length, ValueCodec.digest(bytes).crc32c(), Completions.INLINE, bytes, List.of());
        }

        static Encoded stored(InputStream in, long size, ValueCodec codec) throws IOException {
            CRC32C crc = new CRC32C();
            ResultSnapshot value = ResultSnapshot.shared(codec.decode(new CheckedInputStream(in, crc), size));
            return new Encoded(
                    value,
                    size,
                    (int) crc.getValue(),
                    Completions.CHECKPOINT,
                    NOT_INLINE,
                    value.measure(codec).files());
        }

        static Encoded of(ResultSnapshot value, ValueCodec codec, byte place) {
            ValueDigest measure = value.measure(codec);
            ValueCodec.Digest digest = measure.digest();
            if (digest.size() > EncodedValue.MOST_BYTES) {
                throw new OperationRefusedException("the result has " + digest.size()
                        + " bytes, which is more than 1 TiB; split it across several tasks, for example by"
                        + " using smaller partitions");
            }

            return new Encoded(value, digest.size(), digest.crc32c(), place, NOT_INLINE, measure.files());
        }
    }

    Encoded encode(TaskRow task, @Nullable Object value, TaskBody body) {
        ValueCodec codec = worker.codec(task.graphId());
        boolean isShared = body.sharesResult();
        int limit = body.grows() ? Integer.MAX_VALUE : worker.inlineLimit();
        byte[] small = codec.encodeUpTo(value, limit).orElse(NOT_INLINE);
        if (small.length > 0) {
            return Encoded.inline(
                    isShared ? ResultSnapshot.shared(value) : ResultSnapshot.returned(value, small), small);
        }
        ResultSnapshot kept = isShared ? ResultSnapshot.shared(value) : ResultSnapshot.returned(value, codec);
        if (!task.mustBeDurable()) {
            return Encoded.of(kept, codec, Completions.HELD);
        }
        long began = System.nanoTime();
        Encoded stored = store(task, Encoded.of(kept, codec, Completions.CHECKPOINT), codec);
        worker.transfers().add(Way.STORE, task.graphId(), task.task(), began, stored.size());
        return stored;
    }

    private Encoded store(TaskRow task, Encoded result, ValueCodec codec) {
        beforeStoring.run();
        AtomicInteger misses = new AtomicInteger();
        return worker.storeWaits().repeat(task.graphId(), () -> {
            if (!worker.checkpoints().usesDatabase()) {
                return write(task, result, codec);
            }
            if (result.size() > FileRows.MOST_BYTES && !task.options().effect()) {
                refuseUnlessShared(result.size(), misses);
            }
            return worker.unrecordedRows().write(task, () -> write(task, result, codec));
        });
    }

    private Encoded write(TaskRow task, Encoded result, ValueCodec codec) {
        GraphId graph = new GraphId(task.graphId());
        CheckpointStore store = worker.checkpoints().fencedBy(graph, task.graph.life);
        boolean usesDatabase = store.usesDatabase();
        if (!usesDatabase) {
            worker.requireMayStore();
        }
        if ((!usesDatabase || result.size() > FileRows.MOST_BYTES) && !worker.hasRoom(result.size())) {
            throw new StoreAwayException(
                    "the disk of the checkpoint store or of the spill directory has no room for " + result.size()
                            + " bytes; free up disk space",
                    null);
        }
        ResultBytes bytes =
                new ResultBytes(result.size(), result.digest(), result.value().content(codec)::writeTo);
        CheckpointStore.Branch branch = new CheckpointStore.Branch(task.graph.branch, () -> awaitSupervisor(task));
        return store.asIncarnation(graph, task.graph.life, task.task(), bytes, isCurrent -> {
                    Runnable check = () -> {
                        isCurrent.run();
                        beforeVisible.run();
                    };
                    if (task.options().impure()) {
                        return store.storeFirst(
                                graph,
                                task.task(),
                                bytes,
                                check,
                                (in, size) -> Encoded.stored(in, size, codec),
                                branch);
                    }
                    store.storeOrOverwrite(graph, task.task(), bytes, check, branch);
                    return Optional.<Encoded>empty();
                })
                .orElse(result);
    }

    /** An effect has happened, so it waits for a shared directory instead. */
    private void refuseUnlessShared(long size, AtomicInteger misses) {
        worker.checkpoints().refusalOf(size).ifPresent(refusal -> {
            throw misses.incrementAndGet() < MISSES_BEFORE_REFUSAL
                    ? new StoreAwayException(refusal, null)
                    : new OperationRefusedException(refusal);
        });
    }

    /**
     * Returns once the graph's supervisor has answered. A worker that was frozen or cut off may not know that the task has
     * run elsewhere meanwhile, possibly with other code, and that its result is recorded.
     */
    private void awaitSupervisor(TaskRow task) {
        SupervisorLinks.Probe probe = new SupervisorLinks.Probe();
        try {
            while (!worker.links().isAnswered(task.graphId(), probe) && !task.isGone()) {
                if (worker.isClosed()) {
                    throw new CancellationException("the worker has closed while waiting for the supervisor");
                }
                worker.sendNews();
                Surroundings.sleep(Links.TICK);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while waiting for the supervisor");
        }
        if (task.isGone()) {
            throw new CancellationException("the result is no longer needed");
        }
    }
}
