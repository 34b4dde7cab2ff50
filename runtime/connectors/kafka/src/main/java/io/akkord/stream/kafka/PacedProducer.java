package io.akkord.stream.kafka;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/** A transactional producer that puts into each transaction only what the brokers take within its time limit. For one thread. */
final class PacedProducer implements AutoCloseable {

    /** A transaction takes records for this fraction of its time limit. The rest is for those under way, and for the commit. */
    private static final int SENDING_DIVISOR = 6;

    private static final int BATCH_BYTES = 64 << 10;

    /** The producer also gives such an error to records that have only been sent with or after a bad one. */
    record Suspect(int index, KafkaException refusal) {}

    private final TopicPartition counter;
    private final Duration timeout;
    private final KafkaProducer<byte[], byte[]> producer;
    private final SendWindow window;
    private final Map<Integer, Long> ends = new ConcurrentHashMap<>();
    private final Queue<Suspect> suspects = new ConcurrentLinkedQueue<>();
    private boolean hasFenced;
    private long beginNanos;

    /** Why a record has failed. The producer itself may only report what followed from that. */
    private volatile @Nullable KafkaException failure;

    PacedProducer(Brokers brokers, TopicPartition counter, String id, TopicLimits limits) throws IOException {
        this.counter = counter;
        this.timeout = Duration.ofMillis(limits.transactionMillis());
        this.window = new SendWindow(timeout);
        this.producer = brokers.client(
                // A transaction has to retry while the brokers are still completing the previous one.
                Map.of(
                        "batch.size",
                        Long.toString(Math.min(BATCH_BYTES, limits.batchBytes())),
                        "retry.backoff.ms",
                        "10"),
                Map.of("transactional.id", id, "enable.idempotence", "true", "acks", "all"),
                settings -> new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer()));
    }

    /** Fences the earlier producers of this id, and settles their last transaction. */
    void fenceOthers() {
        if (!hasFenced) {
            producer.initTransactions();
            hasFenced = true;
        }
    }

    /** For each partition, an offset behind all that this producer has written. The caller may add to it. */
    Map<Integer, Long> ends() {
        return ends;
    }

    /** The records of the last transaction that may be to blame for its failure, the most likely first. */
    Queue<Suspect> suspects() {
        return suspects;
    }

    /** Commits at least one record from an index on, if there is any, and returns the counter that it has stored with them. */
    Counter commit(OutgoingBatch<?> batch, int from, ConsumerGroupMetadata group) throws InterruptedException {
        begin();
        try {
            int end = from;
            while (end < batch.size()
                    && failure == null
                    && (end == from || !batch.isStored() || fits(batch.bytes(end)))) {
                send(batch, end++);
            }
            return finish(batch.counterAt(end), group);
        } catch (RuntimeException e) {
            throw aborted(e);
        }
    }

    /** Stores a counter without any record, which fails if this producer has been fenced. */
    void commit(Counter unchanged, ConsumerGroupMetadata group) {
        begin();
        try {
            finish(unchanged, group);
        } catch (RuntimeException e) {
            throw aborted(e);
        }
    }

    /** Sends one record in a transaction that is then aborted, and returns why it is refused. */
    Optional<KafkaException> probe(OutgoingBatch<?> batch, int index) {
        begin();
        send(batch, index);
        producer.flush();
        KafkaException found = failure;
        patiently(producer::abortTransaction);
        if (found != null && suspects.isEmpty()) {
            throw found;
        }
        return Optional.ofNullable(found);
    }

    private void begin() {
        producer.beginTransaction();
        beginNanos = System.nanoTime();
        window.beginTransaction();
        suspects.clear();
        failure = null;
    }

    /** A broker accepts a large record at once and throttles afterwards, so several of them can outlast a transaction. */
    private boolean fits(int bytes) throws InterruptedException {
        Duration sending = timeout.dividedBy(SENDING_DIVISOR);
        return window.awaitRoom(bytes, beginNanos + sending.toNanos())
                && (bytes <= SendWindow.FIRST_BYTES || throttleMillis() < sending.toMillis());
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The callback has the outcome.
    private void send(OutgoingBatch<?> batch, int index) {
        int bytes = batch.bytes(index);
        window.sent(bytes);
        try {
            producer.send(batch.toSend(counter.topic(), index), (written, thrown) -> {
                if (thrown == null) {
                    // The commit marker takes an offset too.
                    ends.merge(written.partition(), written.offset() + 2, Math::max);
                } else {
                    failed(index, thrown instanceof KafkaException own ? own : new KafkaException(thrown));
                }
                window.answered(bytes, thrown == null);
            });
        } catch (RuntimeException e) {
            window.answered(bytes, false);
            throw e;
        }
    }

    private synchronized void failed(int index, KafkaException thrown) {
        if (thrown instanceof RecordTooLargeException
                || thrown instanceof RecordBatchTooLargeException
                || thrown instanceof InvalidRecordException
                || thrown instanceof InvalidTimestampException) {
            suspects.add(new Suspect(index, thrown));
        }
        KafkaException before = failure;
        failure = before == null || (Brokers.isPermanent(thrown) && !Brokers.isPermanent(before)) ? thrown : before;
    }

    private Counter finish(Counter reached, ConsumerGroupMetadata group) {
        KafkaException known = failure;
        if (known != null) {
            throw known;
        }
        patiently(() -> producer.sendOffsetsToTransaction(Map.of(counter, reached.toOffset()), group));
        patiently(producer::commitTransaction);
        return reached;
    }

    /** A transaction that is left open blocks the readers of the topic until it times out. */
    private RuntimeException aborted(RuntimeException thrown) {
        try {
            patiently(producer::abortTransaction);
        } catch (KafkaException | IllegalStateException e) {
            // The next writer settles the transaction, and finds the bad records again.
            if (!suspects.isEmpty()) {
                suspects.clear();
                return new KafkaException("a transaction could not be aborted", e);
            }
        }
        KafkaException known = failure;
        return known != null && Brokers.isPermanent(known) ? known : thrown;
    }

    /** A broker that throttles is not away, so it gets all the time that the transaction has. */
    private void patiently(Runnable call) {
        while (true) {
            try {
                call.run();
                return;
            } catch (TimeoutException e) {
                if (throttleMillis() == 0 || System.nanoTime() - beginNanos > timeout.toNanos()) {
                    throw e;
                }
            }
        }
    }

    /** The longest delay that a broker has imposed on this producer in the last 30 to 60 seconds. */
    long throttleMillis() {
        return producer.metrics().entrySet().stream()
                .filter(metric -> metric.getKey().name().equals("produce-throttle-time-max"))
                .mapToLong(metric -> ((Number) metric.getValue().metricValue()).longValue())
                .reduce(0, Math::max);
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
