package io.akkord.stream.connect;

import io.akkord.api.Operation2;
import io.akkord.api.Portable;
import io.akkord.api.internal.TaskCodec;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;

/**
 * Writes the results of a stream to an external system, one batch at a time. Implement a sink as a Java record, which
 * is serialized and sent to the workers. A call that throws an {@link java.io.IOException} is retried with the same
 * records. A {@link RejectedRecordsException} sets single records aside, and any other exception fails the stream.
 *
 * <p>Each call may run on another worker, and a later call may return to the first one. A sink must therefore not keep
 * records, counters or locks on a worker between calls. {@link #lastBatch} may run while a batch is being written.
 *
 * @param <T> the type of the records
 */
public interface Sink<T> {

    /**
     * Writes a batch atomically, or does nothing if the batch was already written. All earlier batches have been
     * written when this method is called. However, an old attempt on a stalled worker may resume at any later time, and
     * must not overwrite newer results.
     *
     * @param batch identifies the batch, and is the same for every attempt
     * @param records the records to write; never empty, and must not be modified
     */
    void write(BatchId batch, List<? extends T> records) throws Exception;

    /**
     * Returns the highest batch number written for a series, or an empty value if unknown, which is the default. The
     * stream compares this number with its own record of the sink. A higher number means that the journal was restored
     * from a backup, and a lower number means that the sink has lost batches.
     */
    default OptionalLong lastBatch(String series) throws Exception {
        return OptionalLong.empty();
    }

    /**
     * Returns a sink that calls a function at least once for each batch that has records. Every attempt for a batch
     * receives the same token, which the external system can use to discard duplicates.
     *
     * <pre>{@code
     * Sink<String> files = Sink.calling((token, lines) -> Files.write(Path.of(token + ".txt"), lines));
     * }</pre>
     *
     * @param effect receives the batch's token and a copy of its records; the result is ignored
     */
    static <T> Sink<T> calling(Operation2<String, List<T>, ?> effect) {
        return new Calling<>(Portable.<Operation2<String, List<T>, ?>>of(effect).impure());
    }

    /**
     * Implements the sink that {@link #calling} returns.
     *
     * @param effect the function to call for each batch
     */
    record Calling<T>(Portable<Operation2<String, List<T>, ?>> effect) implements Sink<T> {
        @Override
        @SuppressWarnings("unchecked") // a copy has the type of its original
        public void write(BatchId batch, List<? extends T> records) throws Exception {
            effect.get().apply(batch.token(), (List<T>)
                    Objects.requireNonNull(TaskCodec.current().copy(records)));
        }
    }
}
