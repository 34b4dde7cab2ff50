package io.akkord.stream.kafka;

import io.akkord.api.Operation1;
import io.akkord.api.Portable;
import io.akkord.api.internal.UnicodeText;
import io.akkord.formats.json.JsonText;
import io.akkord.stream.client.Clients;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.Sink;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * Writes a batch in a transaction that also holds its number, as an offset of a group that has no members. All writers of a stream have one
 * transactional id, so each fences those before it: one that can still commit knows the last number without asking.
 */
public record TopicSink<T>(Brokers brokers, String topic, Portable<Operation1<? super T, String>> key)
        implements Sink<T> {

    @Override
    public void write(BatchId batch, List<? extends T> records) throws Exception {
        Operation1<? super T, String> keyOf = key.get();
        List<ProducerRecord<byte[], byte[]>> all = new ArrayList<>();
        for (T record : records) {
            String text = keyOf.apply(record);
            all.add(new ProducerRecord<>(
                    topic, text == null ? null : UnicodeText.toUtf8("the key", text), JsonText.of(record)));
        }
        String id = "akkord-" + batch.series();
        try {
            Clients.use(
                    List.of(brokers, topic, id),
                    () -> new Transactions(brokers, topic, id),
                    writer -> writer.write(batch.number(), all));
        } catch (KafkaException e) {
            throw brokers.trouble(topic, e);
        }
    }

    private static final class Transactions implements AutoCloseable {
        final Brokers brokers;
        final String id;
        final TopicPartition counter;
        final KafkaProducer<byte[], byte[]> producer;

        @Nullable
        ConsumerGroupMetadata group;

        long firstUnwritten;

        Transactions(Brokers brokers, String topic, String id) throws IOException {
            this.brokers = brokers;
            this.id = id;
            this.counter = new TopicPartition(topic, 0);
            this.producer = new KafkaProducer<>(
                    brokers.settings(Map.of("transactional.id", id, "enable.idempotence", "true", "acks", "all")),
                    new ByteArraySerializer(),
                    new ByteArraySerializer());
        }

        /** Whether it was new. */
        boolean write(long number, List<ProducerRecord<byte[], byte[]>> records) throws IOException {
            ConsumerGroupMetadata known = group == null ? begin() : group;
            group = known;
            if (number < firstUnwritten) {
                return false;
            }
            producer.beginTransaction();
            for (ProducerRecord<byte[], byte[]> record : records) {
                send(record);
            }
            producer.sendOffsetsToTransaction(Map.of(counter, new OffsetAndMetadata(number + 1)), known);
            producer.commitTransaction();
            firstUnwritten = number + 1;
            return true;
        }

        @SuppressWarnings("FutureReturnValueIgnored") // the commit fails if a send has
        void send(ProducerRecord<byte[], byte[]> record) {
            producer.send(record);
        }

        /** The transaction of the writer before is settled before its number is read. */
        ConsumerGroupMetadata begin() throws IOException {
            producer.initTransactions();
            try (KafkaConsumer<byte[], byte[]> consumer = brokers.consumer(Optional.of(id))) {
                OffsetAndMetadata committed =
                        consumer.committed(Set.of(counter)).get(counter);
                firstUnwritten = committed == null ? 0 : committed.offset();
                return consumer.groupMetadata();
            }
        }

        @Override
        public void close() {
            producer.close(Duration.ZERO);
        }
    }
}
