package io.akkord.stream.kafka;

import io.akkord.stream.connect.RejectedRecordsException;
import io.akkord.stream.connect.StatefulSink;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.client.SettingsFile;
import io.akkord.stream.internal.sink.LostBatchesException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Writes each batch in transactions that also advance a {@link Counter}, which is an offset of a group without members. All
 * writers of a stream have the same transactional id, so each fences the earlier ones. A writer that can still commit therefore
 * knows the counter without asking. For one thread.
 */
final class Transactions implements AutoCloseable {

    /** Ends a call that has made progress, so that the stream can show why it is slow and serve its other sinks. */
    static final class UnfinishedException extends IOException {
        private static final long serialVersionUID = 1L;

        UnfinishedException(String message) {
            super(message);
        }
    }

    /** While event times are too old for a topic, its settings are read again after this time. */
    private static final Duration LIMITS_AGE = Duration.ofSeconds(10);

    private final Brokers brokers;
    private final String id;
    private final TopicPartition place;
    private final Properties settings;
    private final PacedProducer producer;
    private TopicLimits limits;
    private @Nullable ConsumerGroupMetadata group;
    private String topicId = "";
    private String lastGivenMemo = "";
    private Counter counter = Counter.before(0);
    private long nextLimitsMillis;
    private boolean hasWarnedOfExpiry;

    Transactions(Brokers brokers, String topic, String id) throws IOException {
        this.brokers = brokers;
        this.id = id;
        this.place = new TopicPartition(topic, 0);
        this.limits = TopicLimits.read(brokers, topic);
        this.settings = limits.producer();
        this.producer = new PacedProducer(brokers, place, id, limits);
    }

    /** Whether the memo before a new batch is from another writer, which has then fenced this one. */
    boolean isOvertaken(StatefulSink.Context context) {
        return context.batch().number() >= counter.batches()
                && !context.memo().equals(lastGivenMemo)
                && SinkMemo.parse(context.memo())
                        .map(SinkMemo::withoutEpochs)
                        .filter(last -> !last.equals(SinkMemo.of(topicId, last.time(), producer.ends())))
                        .isPresent();
    }

    /** This writer remains usable after a {@link RejectedRecordsException} and after an {@link UnfinishedException}. */
    SinkMemo write(OutgoingBatch<?> batch) throws IOException, InterruptedException {
        ConsumerGroupMetadata owner =
                group == null ? TopicAdmin.use(brokers, place.topic(), admin -> begin(admin, batch)) : group;
        group = owner;
        lastGivenMemo = batch.context().memo();
        try {
            if (batch.context().batch().number() >= counter.batches()) {
                writeRest(batch, owner);
            }
        } catch (RejectedRecordsException e) {
            requireCurrent(owner);
            throw e;
        } catch (KafkaException e) {
            throw producer.throttleMillis() > 0
                    ? brokers.trouble(place.topic(), e, "; the brokers " + throttling())
                    : brokers.trouble(place.topic(), e);
        }
        SinkMemo reached = SinkMemo.of(topicId, batch.context().time(), producer.ends());
        return batch.isStored()
                ? TopicAdmin.use(brokers, place.topic(), admin -> confirmed(admin, batch, reached))
                : reached;
    }

    /** A producer keeps writing after a truncation without an error, so each batch asks for the ends and their leader epochs. */
    private SinkMemo confirmed(TopicAdmin admin, OutgoingBatch<?> batch, SinkMemo reached) throws IOException {
        TopicAdmin.Offsets present = admin.ends(reached.partitions());
        requirePreviousKept(admin, batch, present);
        reached.requireKept(admin, topicId, present);
        return reached.inEpochsOf(present);
    }

    private void requirePreviousKept(TopicAdmin admin, OutgoingBatch<?> batch, TopicAdmin.Offsets present)
            throws IOException {
        Optional<SinkMemo> previous = SinkMemo.parse(batch.context().memo());
        if (previous.isPresent() && batch.context().previous().isPresent()) {
            previous.get().requireKept(admin, topicId, present);
        }
    }

    private void writeRest(OutgoingBatch<?> batch, ConsumerGroupMetadata owner)
            throws IOException, InterruptedException {
        long begin = System.nanoTime();
        long number = batch.context().batch().number();
        int position = number == counter.batches() ? positionIn(batch) : 0;
        try {
            batch.encode(position, limits.check());
        } catch (RejectedRecordsException byFormerLimits) {
            encodeWithPresentLimits(batch, position);
        }
        avoidExpiry(batch);
        batch.eventTimeBefore1970()
                .ifPresent(time -> batch.requireReplaceable(
                        "the topic " + place.topic() + " cannot take the event time " + time
                                + ", because Kafka has no timestamps before 1970",
                        "set another one with TopicRecord.withTimestamp"));
        while (counter.batches() <= number) {
            try {
                counter = producer.commit(batch, position, owner);
                position = counter.position();
            } catch (KafkaException e) {
                List<PacedProducer.Suspect> suspects = List.copyOf(producer.suspects());
                if (suspects.isEmpty()) {
                    throw e;
                }
                encodeWithPresentLimits(batch, position);
                new Refusals(producer, batch, position).settle(suspects);
            }
            if (position > 0 && Duration.ofNanos(System.nanoTime() - begin).toMillis() > limits.transactionMillis()) {
                throw new UnfinishedException(brokers.label() + ", topic " + place.topic() + ": " + position + " of "
                        + batch.size() + " records of a batch are written so far, because the brokers "
                        + (producer.throttleMillis() > 0 ? throttling() : "are slow"));
            }
        }
    }

    /** Kafka measures retention by timestamps, so it would delete a backfill that kept its event times. */
    private void avoidExpiry(OutgoingBatch<?> batch) throws IOException {
        long now = System.currentTimeMillis();
        Instant oldest = batch.earliestTimestamp();
        if (oldest.toEpochMilli() < limits.earliestKept(now)
                && (now >= nextLimitsMillis || !batch.replacesTimestamps())) {
            limits = TopicLimits.read(brokers, place.topic());
            nextLimitsMillis = now + LIMITS_AGE.toMillis();
        }
        long kept = limits.earliestKept(now);
        if (oldest.toEpochMilli() < kept) {
            batch.requireReplaceable(
                    "the retention of the topic " + place.topic() + " would soon delete a record with the timestamp "
                            + oldest,
                    "raise the topic's retention.ms, let the sink read the topic's configuration, and resume the stream");
        }
        batch.avoidEventTimesBefore(kept);
        if (!hasWarnedOfExpiry
                && oldest.toEpochMilli() < kept
                && batch.earliestTimestamp().toEpochMilli() < kept) {
            hasWarnedOfExpiry = true;
            StreamLog.warn("The retention of the topic " + place.topic()
                    + " will soon delete a record whose encoder has set the timestamp " + batch.earliestTimestamp()
                    + ". To keep it, raise the topic's retention.ms.");
        }
    }

    private void encodeWithPresentLimits(OutgoingBatch<?> batch, int position) throws IOException {
        limits = TopicLimits.read(brokers, place.topic());
        batch.encode(position, limits.check());
    }

    /** Later rejections only concern the records behind the position, so it holds for a shorter list too. */
    private int positionIn(OutgoingBatch<?> batch) throws IOException {
        if (counter.position() == 0) {
            return 0;
        }
        if (batch.size() > counter.size()) {
            throw new IOException("a later attempt has rejected records of this batch, and has written a part of it");
        }
        return counter.position() <= batch.size() && counter.checksum() == batch.checksum(counter.position())
                ? counter.position()
                : MissingCounter.decided(
                        brokers, place.topic(), batch, "A part of it was written by an attempt with other records");
    }

    /** A writer that was fenced or has old settings might reject records that are written or that have become acceptable. */
    private void requireCurrent(ConsumerGroupMetadata owner) throws IOException {
        if (!SettingsFile.read(brokers.settingsFile()).equals(settings)) {
            throw new IOException(
                    "the settings file of " + brokers.label() + " has changed, so the sink connects again");
        }
        producer.commit(counter, owner);
    }

    private String throttling() {
        return "throttle this producer for up to " + producer.throttleMillis() + " ms; a higher quota would help";
    }

    /** Settles the transaction of the previous writer, and then reads the counter. */
    private ConsumerGroupMetadata begin(TopicAdmin admin, OutgoingBatch<?> batch)
            throws IOException, InterruptedException {
        producer.fenceOthers();
        try (KafkaConsumer<byte[], byte[]> consumer = brokers.client(
                Map.of(),
                Map.of("group.id", id, "isolation.level", "read_committed", "enable.auto.commit", "false"),
                own -> new KafkaConsumer<>(own, new ByteArrayDeserializer(), new ByteArrayDeserializer()))) {
            // This creates the topic if the brokers do that automatically.
            consumer.partitionsFor(place.topic());
            TopicAdmin.Description topic = admin.awaitCreation();
            OffsetAndMetadata committed = consumer.committed(Set.of(place)).get(place);
            TopicAdmin.Offsets offsets = admin.ends(topic.partitions());
            topicId = topic.id();
            topic.partitions().forEach(each -> producer.ends().put(each, offsets.of(each)));
            if (committed == null) {
                counter = batch.counterAt(new MissingCounter(admin, topic, batch).written(offsets));
            } else {
                counter = Counter.of(committed);
                LostBatchesException.check(batch.context().previous(), counter.lastComplete());
            }
            requirePreviousKept(admin, batch, offsets);
            return consumer.groupMetadata();
        }
    }

    @Override
    public void close() {
        producer.close();
    }
}
