package io.akkord.stream.kafka;

import static io.akkord.stream.kafka.Brokers.number;

import io.akkord.stream.internal.client.SettingsFile;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * What the producer and the topic are certain to refuse, and what the topic would soon delete. A limit that the brokers do not
 * reveal is assumed not to exist, apart from the retention, which is assumed to be Kafka's default.
 *
 * @param producer the content of the settings file
 * @param topic the settings of the topic, which include those that it inherits from the brokers
 */
record TopicLimits(Properties producer, Map<String, String> topic) {

    /** The least that Kafka's format adds to a record that is sent alone. */
    private static final int OVERHEAD_BYTES = 68;

    private static final int REQUEST_BYTES = 1 << 20;
    private static final int BUFFER_BYTES = 32 << 20;
    private static final long DEFAULT_RETENTION_MILLIS = Duration.ofDays(7).toMillis();

    /** Consumers get at least this time to read a record, or half of the retention if that is shorter. */
    private static final long READING_MILLIS = Duration.ofDays(1).toMillis();

    static TopicLimits read(Brokers brokers, String topic) throws IOException {
        return new TopicLimits(SettingsFile.read(brokers.settingsFile()), TopicAdmin.use(brokers, topic, admin -> {
            try {
                return admin.settings();
            } catch (UnknownTopicOrPartitionException e) {
                // The brokers may still create it.
                return Map.of();
            }
        }));
    }

    /** The largest batch of records that the topic takes, after compression. */
    long batchBytes() {
        return number(topic.get("max.message.bytes"), Integer.MAX_VALUE);
    }

    long transactionMillis() {
        return number(producer.getProperty("transaction.timeout.ms"), 60_000);
    }

    /** Returns a check that throws an {@link IllegalArgumentException} for a record that is certain to be refused. */
    Consumer<TopicRecord> check() {
        boolean needsKey = policy().contains("compact");
        boolean isPlain =
                producer.getProperty("compression.type", "none").strip().equals("none");
        long request = number(producer.getProperty("max.request.size"), REQUEST_BYTES);
        long buffer = number(producer.getProperty("buffer.memory"), BUFFER_BYTES);
        long batch = isPlain ? batchBytes() : Long.MAX_VALUE;
        return record -> {
            if (needsKey && record.key() == null) {
                throw new IllegalArgumentException("a compacted topic cannot accept a record without key");
            }
            int bytes = OVERHEAD_BYTES + Fetcher.size(record.key(), record.value(), record.headers());
            checkSize(bytes, request, "producer's max.request.size");
            checkSize(bytes, buffer, "producer's buffer.memory");
            checkSize(bytes, batch, "topic's max.message.bytes");
        };
    }

    private static void checkSize(int bytes, long limit, String setting) {
        if (bytes > limit) {
            throw new IllegalArgumentException(
                    "it takes at least " + bytes + " bytes in Kafka, but the " + setting + " is " + limit);
        }
    }

    /** The earliest timestamp that leaves consumers the time to read a record before the retention deletes it. */
    long earliestKept(long now) {
        long retention = number(topic.get("retention.ms"), DEFAULT_RETENTION_MILLIS);
        boolean expires = retention >= 0
                && policy().contains("delete")
                && !"LogAppendTime".equals(topic.get("message.timestamp.type"));
        return expires ? Math.max(0, now - retention + Math.min(READING_MILLIS, retention / 2)) : 0;
    }

    private String policy() {
        return topic.getOrDefault("cleanup.policy", "delete");
    }
}
