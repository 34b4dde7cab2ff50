package io.akkord.stream.connect;

import io.akkord.stream.internal.DataLoss;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the records of a stream. A source consists of append-only splits, such as Kafka partitions or files. For
 * each batch, the stream calls {@link #survey(Survey)} to choose offset ranges, records the ranges durably, and calls
 * {@link #read} to fetch their records.
 *
 * <p>Implement a source as a Java record, which is serialized and sent to the workers. A call that throws an
 * {@link IOException} is retried, and any other exception fails the stream.
 *
 * <p>Each call may run on another worker, and a later call may return to the first one. Keep what the next survey needs
 * in the memo of a {@link Range}, and not on the worker.
 */
public interface Source {

    /** Receives the records that a source reads from a range. */
    interface Receiver {
        /**
         * Accepts a record that consists only of a value.
         *
         * @param offset the position of the record in its split
         * @param bytes the value, or null for a record without a value, such as a tombstone
         */
        void accept(long offset, byte @Nullable [] bytes) throws Exception;

        /** Accepts a record that has a key, headers or a timestamp. */
        default void accept(SourceRecord record) throws Exception {
            accept(record.offset(), record.value());
        }

        /**
         * Accepts a line of text whose encoding may differ from UTF-8.
         *
         * @param toUtf8 converts the line to UTF-8 if the stream decodes it as text or JSON
         */
        default void acceptText(long offset, byte[] bytes, UnaryOperator<byte[]> toUtf8) throws Exception {
            accept(offset, bytes);
        }

        /** Reports that records of the range no longer exist, as {@link Survey#lost} does. */
        default void lost(String description) {
            throw DataLoss.refused(description);
        }
    }

    /**
     * Tells a source how far the stream has read, and lets the source report blocked splits, idle splits and lost
     * records.
     */
    interface Survey {
        /**
         * Returns the last range of each known split, by split name. A split that the source no longer reports remains
         * in the map for one day.
         */
        Map<String, Range> last();

        /** Returns whether a known split was absent from the last survey that the stream recorded. */
        boolean isMissing(String split);

        /** Returns whether the stream will finish permanently after reading the records that exist now. */
        boolean isFinal();

        /** Returns the wall-clock time of this survey. */
        Instant now();

        /** Returns the idle timeout, after which the watermark stops waiting for a split without new records. */
        Duration idleness();

        /**
         * Reports that a split has records that cannot be read yet, for example because of an open transaction. The
         * watermark waits for a blocked split without a timeout.
         */
        void blocked(String split);

        /**
         * Reports that no more records are expected in a split. The watermark stops waiting for the split once its
         * existing records have been read.
         */
        void idle(String split);

        /**
         * Reports that records were lost or may have been lost. This method throws and fails the stream unless the user
         * has accepted the loss. If the method returns, the source must continue with the remaining records, and return
         * ranges that prevent the same loss from being reported again.
         *
         * @param description explains which records are lost, why, and how to restore them if possible
         */
        void lost(String description);
    }

    /** Returns a stable name that identifies this source. The stream stores the source's offsets under this name. */
    String name();

    /**
     * Returns the next range to read for every existing split, including empty ranges. Each range must start where the
     * previous range of its split ended.
     *
     * @param last the last range of each known split, by split name
     * @param isFinal whether the stream will finish permanently after reading the records that exist now
     */
    List<Range> survey(Map<String, Range> last, boolean isFinal) throws IOException;

    /**
     * Returns the next ranges to read, with older splits first. The default implementation calls
     * {@link #survey(Map, boolean)}. Override this method to report blocked splits, idle splits or lost records. The
     * stream may discard the result and repeat the survey from the same position.
     */
    default List<Range> survey(Survey survey) throws IOException {
        return survey(survey.last(), survey.isFinal());
    }

    /**
     * Passes the records of a range to the receiver. Every call for the same range must deliver the same records or
     * throw, because batches are read again after failures.
     */
    void read(Range range, Receiver each) throws Exception;

    /**
     * Checks before a rewind that a previously read range still exists, and throws otherwise. The default
     * implementation reads the first offset of the range.
     *
     * @param range the range to check, with the latest memo of its split
     * @param records the number of records that the range originally contained
     */
    default void requireKept(Range range, long records) throws Exception {
        read(
                new Range(range.split(), range.from(), range.from() + 1, range.end(), range.memo()),
                (offset, bytes) -> {});
    }

    /**
     * Tells the source how far the stream has durably processed it, for example so that it can report offsets to a
     * monitoring system. The stream calls this method at the end of each round in which no sink is behind. An
     * {@link IOException} shows in the status, and the next round tries again. The default implementation does nothing.
     *
     * @param last the last range of each known split, by split name
     */
    default void committed(Map<String, Range> last) throws IOException {}

    /** Returns the name under which the range's split appears in messages and dead letters. */
    default String describe(Range range) {
        return range.split();
    }
}
