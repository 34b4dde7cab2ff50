package io.akkord.stream.kafka;

import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import io.akkord.stream.internal.source.UntimedSurvey;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads a Kafka topic with a start position and a limit on the bytes per batch. Obtain an instance from the methods of
 * {@link Topic}. The start position applies only the first time that a stream reads the topic, and partitions that are
 * added later are read from their beginning.
 *
 * @param topic the topic to read
 * @param batchBytes the uncompressed size at which a batch is complete
 * @param start the timestamp to start at, {@link Instant#MIN} for the earliest offsets, or {@link Instant#MAX} for the
 *     latest offsets
 * @param startGroup the consumer group at whose offsets the stream starts instead, if any
 * @param consumerGroup the consumer group to which the stream reports its offsets, if any
 */
public record TopicSource(
        Topic topic, long batchBytes, Instant start, Optional<String> startGroup, Optional<String> consumerGroup)
        implements Source {

    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    /** Creates a source, checking that the batch size is positive and that no group has a blank name. */
    public TopicSource {
        if (batchBytes < 1) {
            throw new IllegalArgumentException("the batch size must be at least 1 byte, but is " + batchBytes);
        }
        if (startGroup.filter(String::isBlank).isPresent()
                || consumerGroup.filter(String::isBlank).isPresent()) {
            throw new IllegalArgumentException("the name of a consumer group is blank; give its group.id");
        }
    }

    /** Creates a source without consumer groups. */
    public TopicSource(Topic topic, long batchBytes, Instant start) {
        this(topic, batchBytes, start, Optional.empty(), Optional.empty());
    }

    /**
     * Returns a copy that completes a batch when the uncompressed keys, values and headers reach the given size. The
     * default is 16 MiB.
     */
    public TopicSource withBatchBytes(long bytes) {
        return new TopicSource(topic, bytes, start, startGroup, consumerGroup);
    }

    /** Returns a copy that skips the records that exist when the stream plans its first batch. */
    public TopicSource startingAtLatest() {
        return new TopicSource(topic, batchBytes, Instant.MAX, Optional.empty(), consumerGroup);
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
        return new TopicSource(topic, batchBytes, time, Optional.empty(), consumerGroup);
    }

    /**
     * Returns a copy that starts at the committed offsets of a consumer group, so that the stream continues the work of
     * another application. The group's offsets are not changed.
     *
     * <p>The stream fails if the group has active members, if it has no offset for a partition with records, or if an
     * offset lies beyond the end of its partition. Records that Kafka has deleted before the group read them count as
     * lost records.
     *
     * @param group the {@code group.id} of the application
     * @throws IllegalArgumentException if the name is blank
     */
    public TopicSource startingAtGroup(String group) {
        return new TopicSource(topic, batchBytes, Instant.MIN, Optional.of(group), consumerGroup);
    }

    /**
     * Returns a copy that reports its offsets to a consumer group, so that Kafka's tools can show the stream's lag. The
     * stream reports about every 10 seconds while its sinks keep up. It never joins the group, and it continues from the
     * offsets in its journal. A report that fails, for example because the group has active members, shows in the
     * status and does not stop the stream.
     *
     * @param group the name of a group that no other application uses for this topic
     * @throws IllegalArgumentException if the name is blank
     */
    public TopicSource withConsumerGroup(String group) {
        return new TopicSource(topic, batchBytes, start, startGroup, Optional.of(group));
    }

    @Override
    public void committed(Map<String, Range> last) throws IOException {
        if (consumerGroup.isPresent()) {
            TopicAdmin.use(topic.brokers(), topic.topic(), admin -> {
                new ConsumerGroup(admin, consumerGroup.get()).report(last);
                return true;
            });
        }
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

    /** Leaves out the consumer groups, because a stream tells sources of the same name apart by this text. */
    @Override
    public String toString() {
        return "TopicSource[topic=" + topic + ", batchBytes=" + batchBytes + ", start=" + start + "]";
    }
}
