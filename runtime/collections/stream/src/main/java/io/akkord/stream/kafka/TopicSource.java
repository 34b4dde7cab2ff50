package io.akkord.stream.kafka;

import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import io.akkord.stream.internal.source.UntimedSurvey;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Reads a Kafka topic with a start position and a limit on the bytes per batch. Obtain an instance from the methods of
 * {@link Topic}. The start position applies only the first time that a stream reads the topic, and partitions that are
 * added later are read from their beginning.
 *
 * @param topic the topic to read
 * @param batchBytes the uncompressed size at which a batch is complete
 * @param start the timestamp to start at, {@link Instant#MIN} for the earliest offsets, or {@link Instant#MAX} for the
 *     latest offsets
 */
public record TopicSource(Topic topic, long batchBytes, Instant start) implements Source {

    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    /** Creates a source, checking that the batch size is positive. */
    public TopicSource {
        if (batchBytes < 1) {
            throw new IllegalArgumentException("the batch size must be at least 1 byte, but is " + batchBytes);
        }
    }

    /**
     * Returns a copy that completes a batch when the uncompressed keys, values and headers reach the given size. The
     * default is 16 MiB.
     */
    public TopicSource withBatchBytes(long bytes) {
        return new TopicSource(topic, bytes, start);
    }

    /** Returns a copy that skips the records that exist when the stream plans its first batch. */
    public TopicSource startingAtLatest() {
        return new TopicSource(topic, batchBytes, Instant.MAX);
    }

    /**
     * Returns a copy that starts each partition at its first record with a timestamp at or after the given time. A
     * partition without such a record starts at its end.
     *
     * @throws IllegalArgumentException if the time is more than a minute in the future
     */
    public TopicSource startingAt(Instant time) {
        if (time.isAfter(Instant.now().plus(CLOCK_SKEW))) {
            throw new IllegalArgumentException(
                    "the start time " + time + " is in the future; use startingAtLatest() and filter the records");
        }
        return new TopicSource(topic, batchBytes, time);
    }

    @Override
    public String name() {
        return topic.name();
    }

    @Override
    public String describe(Range range) {
        return topic.describe(range);
    }

    @Override
    public List<Range> survey(Map<String, Range> last, boolean isFinal) throws IOException {
        return survey(new UntimedSurvey(last, isFinal));
    }

    @Override
    public List<Range> survey(Survey survey) throws IOException {
        return TopicAdmin.use(topic.brokers(), topic.topic(), admin -> new TopicSurvey(this, admin, survey).ranges());
    }

    @Override
    public void read(Range range, Receiver each) throws Exception {
        new RangeReader(topic, range).read(each);
    }

    @Override
    public void requireKept(Range range, long records) throws Exception {
        new RangeReader(topic, range).requireKept(records);
    }
}
