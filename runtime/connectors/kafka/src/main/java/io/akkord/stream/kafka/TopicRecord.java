package io.akkord.stream.kafka;

import io.akkord.stream.connect.SourceRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Holds a record to be written to a Kafka topic.
 *
 * @param key the key, or null for no key
 * @param value the value, or null for a tombstone
 * @param headers the headers, in order
 * @param timestamp the timestamp, which Kafka stores in milliseconds; if empty, the record's event time is
 *     used, or the time of writing if the topic does not accept the event time
 */
public record TopicRecord(
        byte @Nullable [] key,
        byte @Nullable [] value,
        List<SourceRecord.Header> headers,
        Optional<Instant> timestamp) {

    /** Returns a record without headers or a timestamp. The key and the value may be null. */
    public static TopicRecord of(byte @Nullable [] key, byte @Nullable [] value) {
        return new TopicRecord(key, value, List.of(), Optional.empty());
    }

    /** Returns a copy with an additional header at the end. Existing headers with the same name are kept. */
    public TopicRecord withHeader(String name, byte @Nullable [] content) {
        List<SourceRecord.Header> all = new ArrayList<>(headers);
        all.add(new SourceRecord.Header(name, content));
        return new TopicRecord(key, value, List.copyOf(all), timestamp);
    }

    /** Returns a copy with the given Kafka timestamp. */
    public TopicRecord withTimestamp(Instant time) {
        return new TopicRecord(key, value, headers, Optional.of(time));
    }
}
