package io.akkord.stream.kafka;

import io.akkord.api.Operation1;
import io.akkord.stream.connect.RejectedRecordsException;
import io.akkord.stream.connect.StatefulSink;
import io.akkord.stream.internal.sink.RecordEncoding;
import io.akkord.stream.internal.time.Watermark;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InvalidConfigurationException;

/** The records of one call of a sink, in the form in which they are sent. All indexes count from its first record. For one thread. */
final class OutgoingBatch<T> {

    /** The brokers say by their own clock which timestamps they accept. */
    private static final Pattern ACCEPTED = Pattern.compile("within \\[(-?\\d{1,19}), (-?\\d{1,19})]");

    /** The earliest timestamp that a topic accepts moves on while a transaction lasts. */
    private static final long DRIFT_MILLIS = 60_000;

    /** About what Kafka's format adds to each record of a batch. */
    private static final int OVERHEAD_BYTES = 10;

    private final StatefulSink.Context context;
    private final List<? extends T> records;
    private final Operation1<? super T, TopicRecord> encoder;
    private final boolean replacesTimestamps;
    private List<TopicRecord> encoded = List.of();
    private int first;

    /** Only event times between these become timestamps. */
    private long earliest;

    private long latest = Long.MAX_VALUE;

    OutgoingBatch(
            StatefulSink.Context context,
            List<? extends T> records,
            Operation1<? super T, TopicRecord> encoder,
            boolean replacesTimestamps) {
        this.replacesTimestamps = replacesTimestamps;
        this.context = context;
        this.records = records;
        this.encoder = encoder;
    }

    StatefulSink.Context context() {
        return context;
    }

    int size() {
        return records.size();
    }

    /** Only an outbox gives event times, and only with an outbox has each attempt the same records. */
    boolean isStored() {
        return context.eventTimes().size() == records.size();
    }

    /** The counter when the records before an index are written. */
    Counter counterAt(int index) {
        long number = context.batch().number();
        return index >= size() ? Counter.before(number + 1) : new Counter(number, index, size(), checksum(index));
    }

    /** Event times are the only part of the records that neither a new encoder nor another JVM changes. */
    int checksum(int end) {
        return context.eventTimes().stream()
                .limit(end)
                .mapToInt(time -> Long.hashCode(time.toEpochMilli()))
                .reduce(1, (sum, each) -> 31 * sum + each);
    }

    /** Encodes the records from an index on, and rejects all for which the encoder or the check throws. */
    void encode(int from, Consumer<TopicRecord> check) throws IOException {
        try {
            encoded = RecordEncoding.<T, TopicRecord>all(records.subList(from, size()), record -> {
                TopicRecord own = encoded(record);
                check.accept(own);
                return own;
            });
            first = from;
        } catch (RejectedRecordsException e) {
            Map<Integer, Exception> causes = new TreeMap<>();
            e.causes().forEach((index, cause) -> causes.put(from + index, cause));
            throw new RejectedRecordsException(causes);
        }
    }

    private TopicRecord encoded(T value) throws Exception {
        TopicRecord record;
        try {
            record = encoder.apply(value);
        } catch (KafkaException e) {
            // Confluent's serializers report wrong credentials and incompatible schemas like this.
            throw Brokers.isPermanent(e) || e instanceof InvalidConfigurationException
                    ? new StreamException("the encoder is not configured correctly: " + e, e)
                    : e;
        }
        Objects.requireNonNull(record, "the encoder returned null; a tombstone is TopicRecord.of(key, null)");
        record.headers().forEach(header -> Objects.requireNonNull(header.name(), "the name of a header is null"));
        if (record.timestamp().filter(time -> time.toEpochMilli() < 0).isPresent()) {
            throw new IllegalArgumentException(
                    "its timestamp is " + record.timestamp().get() + ", but Kafka has no timestamps before 1970");
        }
        return record;
    }

    TopicRecord get(int index) {
        return encoded.get(index - first);
    }

    int bytes(int index) {
        TopicRecord record = get(index);
        return OVERHEAD_BYTES + Fetcher.size(record.key(), record.value(), record.headers());
    }

    ProducerRecord<byte[], byte[]> toSend(String topic, int index) {
        TopicRecord record = get(index);
        ProducerRecord<byte[], byte[]> sent = new ProducerRecord<>(
                topic, null, timestamp(index).map(Instant::toEpochMilli).orElse(null), record.key(), record.value());
        record.headers().forEach(header -> sent.headers().add(header.name(), header.value()));
        return sent;
    }

    /** It is empty if the record gets the time of writing. */
    Optional<Instant> timestamp(int index) {
        Optional<Instant> own = get(index).timestamp();
        return own.isPresent() || !isStored()
                ? own
                : Optional.of(context.eventTimes().get(index))
                        .filter(time -> time.toEpochMilli() >= earliest && time.toEpochMilli() <= latest);
    }

    /** Finds an encoded record that gets the time of writing because Kafka cannot store its event time. */
    Optional<Instant> eventTimeBefore1970() {
        return IntStream.range(first, isStored() ? size() : first)
                .filter(index -> get(index).timestamp().isEmpty())
                .mapToObj(context.eventTimes()::get)
                .filter(time -> time.toEpochMilli() < 0 && time.toEpochMilli() > Watermark.NO_TIME)
                .findFirst();
    }

    /** Throws unless the program has chosen the time of writing for such records. */
    void requireReplaceable(String problem, String remedy) {
        if (!replacesTimestamps) {
            throw new StreamException(
                    problem + "; " + remedy + ", or use Topic.replacingTimestamps() to give event times like"
                            + " this one the time of writing");
        }
    }

    boolean replacesTimestamps() {
        return replacesTimestamps;
    }

    /** Event times before this one give way to the time of writing. */
    void avoidEventTimesBefore(long millis) {
        earliest = Math.max(earliest, millis);
    }

    /** No encoded record has an earlier timestamp. */
    Instant earliestTimestamp() {
        return IntStream.range(first, size())
                .mapToObj(this::timestamp)
                .flatMap(Optional::stream)
                .reduce(context.time(), (one, other) -> one.isBefore(other) ? one : other);
    }

    /**
     * Learns from the refusal of one record's timestamp which others the topic refuses. Such event times give way to the time of
     * writing.
     *
     * @return why each record from an index on is rejected whose encoder has set such a timestamp
     */
    Map<Integer, Exception> avoidTimestamp(int refused, KafkaException cause, int from) {
        long millis = timestamp(refused).orElseThrow().toEpochMilli();
        Matcher range = ACCEPTED.matcher(String.valueOf(cause.getMessage()));
        boolean isKnown = range.find();
        boolean isEarly = millis < (isKnown ? Long.parseLong(range.group(1)) : System.currentTimeMillis());
        long low = !isEarly ? 0 : isKnown ? Long.parseLong(range.group(1)) : millis + 1;
        long high = isEarly ? Long.MAX_VALUE : Math.min(millis - 1, isKnown ? Long.parseLong(range.group(2)) : millis);
        earliest = isEarly ? Math.max(earliest, low + DRIFT_MILLIS) : earliest;
        latest = Math.min(latest, high);
        if (get(refused).timestamp().isEmpty()) {
            requireReplaceable(
                    "the topic has refused the event time " + Instant.ofEpochMilli(millis) + " as a timestamp",
                    "raise its message.timestamp." + (isEarly ? "before" : "after") + ".max.ms and resume the stream");
        }
        Map<Integer, Exception> causes = new TreeMap<>();
        for (int index = from; index < size(); index++) {
            Instant own = get(index).timestamp().orElse(null);
            if (own != null && (own.toEpochMilli() < low || own.toEpochMilli() > high)) {
                String limit = isEarly ? "before " + Instant.ofEpochMilli(low) : "after " + Instant.ofEpochMilli(high);
                causes.put(
                        index,
                        new IllegalArgumentException(
                                "its timestamp is " + own + ", but the topic accepts none " + limit));
            }
        }
        return causes;
    }
}
