package io.akkord.stream.kafka;

import io.akkord.api.Operation1;
import io.akkord.api.Portable;
import io.akkord.api.internal.Surroundings;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.RejectedRecordsException;
import io.akkord.stream.connect.StatefulSink;
import io.akkord.stream.internal.AppendingSink;
import io.akkord.stream.internal.client.Clients;
import io.akkord.stream.internal.sink.SelfCheckingSink;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;

/** Writes the records that a function returns. See {@link Topic#records}. Stored streams name this class. */
record TopicRecordSink<T>(
        Brokers brokers, String topic, Portable<Operation1<? super T, TopicRecord>> encoder, boolean replacesTimestamps)
        implements StatefulSink<T>, AppendingSink, SelfCheckingSink {

    /** A commit returns before its offset is visible. The transaction of a writer that has died stays open for much longer. */
    private static final Duration VISIBILITY = Duration.ofSeconds(1);

    @Override
    public String name() {
        return "topic " + topic;
    }

    /** Without the time of the batch, a missing counter has to be taken to mean that the batch is new. */
    @Override
    public void write(BatchId batch, List<? extends T> records) throws Exception {
        if (!records.isEmpty()) {
            commit(new Context(batch, Instant.now(), Optional.empty(), false, ""), records);
        }
    }

    @Override
    public State write(Context context, List<? extends T> records) throws Exception {
        return new State(
                records.isEmpty() ? context.memo() : commit(context, records), Optional.empty(), Optional.empty());
    }

    @Override
    public OptionalLong lastBatch(String series) throws IOException {
        try {
            return TopicAdmin.use(brokers, topic, admin -> lastBatch(new ConsumerGroup(admin, idOf(series))));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** In a compacted topic, a record replaces the earlier one with its key. */
    @Override
    public boolean keepsRecords() throws IOException {
        return TopicAdmin.use(brokers, topic, admin -> {
            List<Integer> partitions =
                    admin.describe("").map(TopicAdmin.Description::partitions).orElse(List.of());
            TopicAdmin.Offsets earliest = admin.earliest(partitions);
            TopicAdmin.Offsets ends = admin.ends(partitions);
            return partitions.stream().anyMatch(each -> earliest.of(each) < ends.of(each))
                    && !admin.settings().getOrDefault("cleanup.policy", "").contains("compact");
        });
    }

    /** A batch counts as soon as a part of it is written. */
    private static OptionalLong lastBatch(ConsumerGroup group) throws IOException, InterruptedException {
        Optional<Map<Integer, OffsetAndMetadata>> found = group.offsets(List.of(0), true);
        for (int tenths = 1; found.isEmpty() && tenths <= 10; tenths++) {
            Surroundings.sleep(VISIBILITY.dividedBy(10));
            found = group.offsets(List.of(0), tenths < 10);
        }
        return found.map(offsets -> offsets.get(0))
                .map(offset -> Counter.of(offset).lastBegun())
                .orElse(OptionalLong.empty());
    }

    private static String idOf(String series) {
        return "akkord-" + series;
    }

    private String commit(Context context, List<? extends T> records) throws Exception {
        OutgoingBatch<T> batch = new OutgoingBatch<>(context, records, encoder.get(), replacesTimestamps);
        String id = idOf(context.batch().series());
        try {
            return Clients.use(
                            List.of(brokers, topic, id),
                            writer -> !writer.isOvertaken(context),
                            () -> new Transactions(brokers, topic, id),
                            writer -> outcome(writer, batch))
                    .call()
                    .toString();
        } catch (KafkaException e) {
            throw brokers.trouble(topic, e);
        }
    }

    /** Postpones the exceptions that leave the writer usable, so that it is kept. */
    private static Callable<SinkMemo> outcome(Transactions writer, OutgoingBatch<?> batch)
            throws IOException, InterruptedException {
        try {
            SinkMemo memo = writer.write(batch);
            return () -> memo;
        } catch (RejectedRecordsException | Transactions.UnfinishedException e) {
            return () -> {
                // The status of the stream shows the class of an outage.
                throw e instanceof IOException ? new IOException(e.getMessage()) : e;
            };
        }
    }
}
