package io.akkord.stream.connect;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Extends a sink with state between batches and with time-based actions, such as rolling files. The stream calls
 * {@link #write(Context, List)} for every batch, including empty batches, and durably records the returned state.
 *
 * @param <T> the type of the records
 */
public interface StatefulSink<T> extends Sink<T> {

    /**
     * Describes the batch to write. Every attempt for a batch receives the same context.
     *
     * @param batch identifies the batch
     * @param time when the batch was planned, which precedes the first attempt to write it
     * @param watermark the event time before which only out-of-order records can still follow; {@link Instant#MAX} when
     *     the stream finishes permanently
     * @param isLast whether the stream stops after this batch, in which case the sink must publish all buffered records
     * @param memo the memo that the sink returned for the previous batch, or an empty string
     * @param eventTimes the event time of each record, or an empty list if these are unknown
     * @param previous the number of the last batch with records that this sink has accepted, if it is known
     */
    record Context(
            BatchId batch,
            Instant time,
            Optional<Instant> watermark,
            boolean isLast,
            String memo,
            List<Instant> eventTimes,
            OptionalLong previous) {

        /** Creates a context without event times and without a previous batch. */
        public Context(BatchId batch, Instant time, Optional<Instant> watermark, boolean isLast, String memo) {
            this(batch, time, watermark, isLast, memo, List.of(), OptionalLong.empty());
        }
    }

    /**
     * Holds the state that the stream records for a sink after a batch.
     *
     * @param memo a string for the next call; keep it short, because it is written to the journal with every batch
     * @param flushAt a wall-clock time at which the sink is called even without new records; present while the sink
     *     buffers records
     * @param awaitedWatermark a watermark at which the sink is called even without new records
     */
    record State(String memo, Optional<Instant> flushAt, Optional<Instant> awaitedWatermark) {}

    /** Returns a stable name for the destination. A stored memo is passed only to a sink with the same name. */
    String name();

    /**
     * Writes a batch unless it was already written, and returns the sink's new state. The stream repeats only the batch
     * after the last recorded batch, but an old attempt on a stalled worker may resume at any later time. While the sink
     * is unreachable, the stream leaves out empty batches that a later batch supersedes.
     *
     * @param records the records to write; may be empty, and must not be modified
     */
    State write(Context context, List<? extends T> records) throws Exception;
}
