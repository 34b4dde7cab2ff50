package io.akkord.stream.kafka;

import io.akkord.api.Operation1;
import io.akkord.api.Portable;
import io.akkord.api.internal.UnicodeText;
import io.akkord.formats.json.JsonText;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.connect.StatefulSink;
import io.akkord.stream.internal.AppendingSink;
import io.akkord.stream.internal.sink.SelfCheckingSink;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;

/**
 * Writes records to Kafka as JSON with string keys. Obtain an instance from {@link Topic#json}.
 *
 * @param <T> the type of the records
 * @param brokers the Kafka cluster
 * @param topic the name of the topic
 * @param key returns the Kafka key of a record
 * @param replacesTimestamps see {@link Topic#replacingTimestamps}
 */
public record TopicSink<T>(
        Brokers brokers, String topic, Portable<Operation1<? super T, String>> key, boolean replacesTimestamps)
        implements Sink<T>, AppendingSink, StatefulSink<T>, SelfCheckingSink {

    /** Creates a sink that keeps event times. */
    public TopicSink(Brokers brokers, String topic, Portable<Operation1<? super T, String>> key) {
        this(brokers, topic, key, false);
    }

    @Override
    public String name() {
        return "topic " + topic;
    }

    @Override
    public void write(BatchId batch, List<? extends T> records) throws Exception {
        encoding().write(batch, records);
    }

    @Override
    public State write(Context context, List<? extends T> records) throws Exception {
        return encoding().write(context, records);
    }

    @Override
    public OptionalLong lastBatch(String series) throws IOException {
        return encoding().lastBatch(series);
    }

    @Override
    public boolean keepsRecords() throws IOException {
        return encoding().keepsRecords();
    }

    private TopicRecordSink<T> encoding() {
        Operation1<? super T, String> keyOf = key.get();
        Operation1<T, TopicRecord> encoder = record -> {
            String text = keyOf.apply(record);
            return TopicRecord.of(text == null ? null : UnicodeText.toUtf8("the key", text), JsonText.of(record));
        };
        return new TopicRecordSink<>(brokers, topic, Portable.of(encoder), replacesTimestamps);
    }
}
