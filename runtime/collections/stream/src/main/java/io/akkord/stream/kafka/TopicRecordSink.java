package io.akkord.stream.kafka;

import io.akkord.api.Operation1;
import io.akkord.api.Portable;
import io.akkord.stream.client.Clients;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.StatefulSink;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.KafkaException;

/** Writes the records that a function returns. See {@link Topic#records}. Stored streams name this class. */
record TopicRecordSink<T>(Brokers brokers, String topic, Portable<Operation1<? super T, TopicRecord>> encoder)
        implements StatefulSink<T> {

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
        long count = TopicAdmin.use(brokers, topic, admin -> admin.committed(idOf(series), 0));
        return count == 0 ? OptionalLong.empty() : OptionalLong.of(count - 1);
    }

    private static String idOf(String series) {
        return "akkord-" + series;
    }

    private String commit(Context context, List<? extends T> records) throws Exception {
        Operation1<? super T, TopicRecord> encode = encoder.get();
        List<TopicRecord> all = new ArrayList<>(records.size());
        for (T record : records) {
            all.add(Objects.requireNonNull(
                    encode.apply(record), "the encoder returned null; a tombstone is TopicRecord.of(key, null)"));
        }
        String id = idOf(context.batch().series());
        try {
            return Clients.use(
                            List.of(brokers, topic, id),
                            writer -> !writer.isOvertaken(context),
                            () -> new Transactions(brokers, topic, id),
                            writer -> writer.write(context, all))
                    .toString();
        } catch (KafkaException e) {
            throw brokers.trouble(topic, e);
        }
    }
}
