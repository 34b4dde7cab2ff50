package io.akkord.stream.mqtt;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.stream.connect.SourceRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A message that has been received and is not yet acknowledged.
 *
 * @param bytes the form in which the log stores it
 */
record Message(byte[] bytes, Packet packet, Runnable acknowledgement) {

    /** @param id is 0 if the packet has none, or if it is not known */
    record Packet(int id, boolean isRepeated) {
        static final Packet UNKNOWN = new Packet(0, false);
    }

    static byte[] encode(Instant time, String topic, byte[] payload, List<SourceRecord.Header> properties) {
        PackedWriter out = new PackedWriter().signed(time.toEpochMilli()).sizedText(topic);
        out.signed(properties.size());
        properties.forEach(property -> out.sizedText(property.name()).sized(Objects.requireNonNull(property.value())));
        return out.raw(payload).toBytes();
    }

    static SourceRecord decode(String split, long offset, byte[] bytes) {
        PackedReader in = new PackedReader(bytes);
        Instant time = Instant.ofEpochMilli(in.signed());
        byte[] topic = in.sized();
        List<SourceRecord.Header> properties = new ArrayList<>();
        for (long left = in.signed(); left > 0; left--) {
            properties.add(new SourceRecord.Header(in.sizedText(), in.sized()));
        }
        return new SourceRecord(split, offset, topic, in.rest(), List.copyOf(properties), Optional.of(time));
    }
}
