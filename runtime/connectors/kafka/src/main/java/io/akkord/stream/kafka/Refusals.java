package io.akkord.stream.kafka;

import io.akkord.stream.connect.RejectedRecordsException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InvalidTimestampException;

/**
 * Finds the records that have made a transaction fail, although the known limits allow them. A record is only blamed if Kafka
 * refuses it when it is sent alone, and for a reason that lies in the record.
 *
 * @param from the index of the first record that is not written
 */
record Refusals(PacedProducer producer, OutgoingBatch<?> batch, int from) {

    /** Each suspect costs a transaction, so those that are left after this time wait for the next call of the sink. */
    private static final Duration SEARCH = Duration.ofSeconds(5);

    /**
     * Returns if the transaction can be tried again with other timestamps.
     *
     * @throws RejectedRecordsException if records are to blame
     * @throws IOException if none is, as when a timestamp has become acceptable in the meantime
     */
    void settle(List<PacedProducer.Suspect> suspects) throws IOException {
        Map<Integer, Exception> causes = new TreeMap<>();
        long begin = System.nanoTime();
        for (PacedProducer.Suspect suspect : suspects) {
            int index = suspect.index();
            Optional<KafkaException> refusal = producer.probe(batch, index);
            if (refusal.isPresent() && isAboutTimestamp(index, refusal.get())) {
                causes.putAll(batch.avoidTimestamp(index, refusal.get(), from));
                reject(causes);
                return;
            }
            refusal.ifPresent(cause -> causes.put(index, ofRecord(index, cause)));
            if ((refusal.isEmpty() && !causes.isEmpty()) || System.nanoTime() - begin > SEARCH.toNanos()) {
                break;
            }
        }
        reject(causes);
        throw new IOException("Kafka has refused records that it accepts one by one: "
                + suspects.getFirst().refusal());
    }

    private boolean isAboutTimestamp(int index, KafkaException refusal) {
        return refusal instanceof InvalidTimestampException
                && batch.timestamp(index).isPresent();
    }

    /** A refused time of writing means a wrong clock, and a broker that validates schemas may refuse every record. */
    private KafkaException ofRecord(int index, KafkaException refusal) {
        boolean lacksKey = batch.get(index).key() == null
                && String.valueOf(refusal.getMessage()).contains("without key");
        if (refusal instanceof InvalidTimestampException || (refusal instanceof InvalidRecordException && !lacksKey)) {
            throw refusal;
        }
        return refusal;
    }

    private static void reject(Map<Integer, Exception> causes) {
        if (!causes.isEmpty()) {
            throw new RejectedRecordsException(causes);
        }
    }
}
