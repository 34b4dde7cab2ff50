package io.akkord.stream.kafka;

import io.akkord.api.Operation1;
import io.akkord.api.Portable;
import io.akkord.api.internal.Redaction;
import io.akkord.storage.Storage;
import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.connect.Source;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Represents a Kafka topic that a stream reads from or writes to. The topic must exist.
 *
 * <p>As a source, a topic delivers the committed records of all partitions, starting at the earliest offsets. The
 * stream stores its offsets in the journal and does not join a consumer group. To write to the topic, create a sink
 * with {@link #json} or {@link #records}.
 *
 * <pre>{@code
 * record Order(String customer, Instant time, long cents) {}
 *
 * Streams.in(akkord).json(Topic.of("localhost:9092", "orders"), Order.class, Order::time)
 *     .filter(order -> order.cents() > 10_000)
 *     .start("large-orders", Topic.of("localhost:9092", "large").json(Order::customer));
 * }</pre>
 *
 * @param brokers the Kafka cluster
 * @param topic the name of the topic
 * @param batchRecords the maximum number of records per batch, across all partitions
 * @param replacesTimestamps see {@link #replacingTimestamps}
 */
public record Topic(Brokers brokers, String topic, int batchRecords, boolean replacesTimestamps) implements Source {

    private static final long BATCH_BYTES = 16 << 20;

    /** Creates a topic reference, checking that the batch size is positive. */
    public Topic {
        if (batchRecords < 1) {
            throw new IllegalArgumentException("the batch size must be at least 1 record, but is " + batchRecords);
        }
    }

    /** Creates a topic reference whose sinks keep event times. */
    public Topic(Brokers brokers, String topic, int batchRecords) {
        this(brokers, topic, batchRecords, false);
    }

    /**
     * Returns a reference to a topic, without contacting Kafka. The workers must list {@code kafka:} followed by the
     * exact server string in {@code akkord.files.allow}.
     *
     * @param servers the bootstrap servers, such as {@code host:9092}
     * @param topic the name of an existing topic; a missing topic fails the stream
     * @throws IllegalArgumentException if the server string contains credentials
     * @see #withSettings
     */
    public static Topic of(String servers, String topic) {
        if (servers.contains("@") || Redaction.hasPassword(servers)) {
            throw new IllegalArgumentException(
                    "the Kafka server addresses contain a user or password, which the journal"
                            + " would keep; give them as host:9092, and put the credentials into the file"
                            + " passed to withSettings");
        }
        return new Topic(new Brokers(servers, Optional.empty()), topic, 100_000, false);
    }

    /**
     * Returns a copy that reads Kafka client properties, such as those for TLS and SASL, from a file.
     *
     * <p>Only the path is stored in the journal, so passwords stay on the workers. The workers must allow the file's
     * directory in {@code akkord.files.allow}. An invalid property fails the stream. Call this method before methods
     * that return a {@link TopicSource} or a sink.
     *
     * @param file the path of a properties file that exists on every worker
     */
    public Topic withSettings(String file) {
        return new Topic(
                new Brokers(brokers.servers(), Optional.of(Storage.absolute(file))),
                topic,
                batchRecords,
                replacesTimestamps);
    }

    /**
     * Returns a copy that reads at most the given number of records per batch. The default is 100,000.
     *
     * <p>Larger batches spread the cost of commits over more records, but need more memory. The limit of
     * {@link #withBatchBytes} also applies.
     *
     * @param records the limit across all partitions
     * @throws IllegalArgumentException if the limit is not positive
     */
    public Topic withBatchRecords(int records) {
        return new Topic(brokers, topic, records, replacesTimestamps);
    }

    /**
     * Returns a copy whose sinks use the time of writing in place of an event time that the topic would refuse or soon
     * delete. By default, such an event time fails the stream.
     */
    public Topic replacingTimestamps() {
        return new Topic(brokers, topic, batchRecords, true);
    }

    /**
     * Returns a source with a limit on the bytes per batch. See {@link TopicSource#withBatchBytes}.
     *
     * @param bytes the uncompressed size of keys, values and headers at which a batch is complete; 16 MiB by default
     * @throws IllegalArgumentException if the size is not positive
     */
    public TopicSource withBatchBytes(long bytes) {
        return source().withBatchBytes(bytes);
    }

    /**
     * Returns a source that skips the existing records. See {@link TopicSource#startingAtLatest}.
     *
     * <p>The start position applies only the first time that a stream reads the topic. After a restart, the stream
     * continues from its stored offsets. Partitions that are added later are read from their beginning.
     */
    public TopicSource startingAtLatest() {
        return source().startingAtLatest();
    }

    /**
     * Returns a source that starts at a Kafka timestamp. See {@link TopicSource#startingAt}.
     *
     * <p>The start position applies only the first time that a stream reads the topic. After a restart, the stream
     * continues from its stored offsets. Partitions that are added later are read from their beginning.
     *
     * @param time the Kafka timestamp at or after which each partition starts
     * @throws IllegalArgumentException if the time is more than a minute in the future
     */
    public TopicSource startingAt(Instant time) {
        return source().startingAt(time);
    }

    /**
     * Returns a source that starts at the committed offsets of a consumer group. See {@link TopicSource#startingAtGroup}.
     *
     * @param group the {@code group.id} of the application whose work the stream continues
     * @throws IllegalArgumentException if the name is blank
     */
    public TopicSource startingAtGroup(String group) {
        return source().startingAtGroup(group);
    }

    /**
     * Returns a source that reports its offsets for monitoring. See {@link TopicSource#withConsumerGroup}.
     *
     * @param group the name of a consumer group that no other application uses for this topic
     * @throws IllegalArgumentException if the name is blank
     */
    public TopicSource withConsumerGroup(String group) {
        return source().withConsumerGroup(group);
    }

    /**
     * Returns a sink that writes records with any key, value, headers and timestamp. The sink uses transactions and
     * rejects records as described for {@link #json}. It also rejects a record whose own timestamp the topic refuses.
     *
     * @param encoder converts a stream record to a Kafka record, and must not return null
     */
    public <T> Sink<T> records(Operation1<? super T, TopicRecord> encoder) {
        return new TopicRecordSink<>(brokers, topic, Portable.of(encoder), replacesTimestamps);
    }

    /**
     * Returns a sink that writes each record as JSON. The sink uses Kafka transactions, so consumers with
     * {@code isolation.level=read_committed} see each record exactly once. A batch is one transaction unless the brokers
     * are too slow for that.
     *
     * <p>Keys are encoded as UTF-8. The Kafka timestamp is the record's event time. If the topic cannot keep that, the stream fails, unless
     * you call {@link #replacingTimestamps}. Each transaction also stores the sink's position as a consumer group offset, so
     * records that are repeated after a crash are skipped. For access control lists, the group name and the
     * transactional ID both start with {@code akkord-} followed by the stream's name.
     *
     * <p>A record is a poison record if it is too large, if the key function throws, or if a compacted topic needs its
     * key. A wrong setting fails the stream, whereas unreachable brokers cause retries.
     *
     * @param key returns the Kafka key of a record, or null for no key
     * @see #records
     */
    public <T> Sink<T> json(Operation1<? super T, String> key) {
        return new TopicSink<>(brokers, topic, Portable.of(key), replacesTimestamps);
    }

    /**
     * Returns the source's name. The name does not include the broker addresses, so a stream keeps its offsets when
     * those addresses change.
     */
    @Override
    public String name() {
        return "topic " + topic;
    }

    @Override
    public String describe(Range range) {
        return topic + "-" + SplitName.of(range).partition();
    }

    @Override
    public List<Range> survey(Map<String, Range> last, boolean isFinal) throws IOException {
        return source().survey(last, isFinal);
    }

    @Override
    public List<Range> survey(Survey survey) throws IOException {
        return source().survey(survey);
    }

    @Override
    public void read(Range range, Receiver each) throws Exception {
        source().read(range, each);
    }

    @Override
    public void requireKept(Range range, long records) throws Exception {
        source().requireKept(range, records);
    }

    /** Streams tell their sources apart by this text, so it has only what concerns reading. */
    @Override
    public String toString() {
        return "Topic[brokers=" + brokers + ", topic=" + topic + ", batchRecords=" + batchRecords + "]";
    }

    private TopicSource source() {
        return new TopicSource(this, BATCH_BYTES, Instant.MIN);
    }
}
