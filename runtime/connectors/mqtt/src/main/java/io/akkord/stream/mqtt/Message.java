package io.akkord.stream.mqtt;

import io.akkord.stream.connect.SourceRecord;
import io.akkord.stream.internal.store.ByteReader;
import io.akkord.stream.internal.store.ByteWriter;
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
        ByteWriter out = new ByteWriter().varLong(time.toEpochMilli()).text(topic);
        out.varLong(properties.size());
        properties.forEach(property -> out.text(property.name()).sized(Objects.requireNonNull(property.value())));
        return out.raw(payload).toBytes();
    }

    static SourceRecord decode(String split, long offset, byte[] bytes) {
        ByteReader in = new ByteReader(bytes, 0);
        Instant time = Instant.ofEpochMilli(in.varLong());
        byte[] topic = in.sized();
        List<SourceRecord.Header> properties = new ArrayList<>();
        for (long left = in.varLong(); left > 0; left--) {
            properties.add(new SourceRecord.Header(in.text(), in.sized()));
        }
        return new SourceRecord(split, offset, topic, in.rest(), List.copyOf(properties), Optional.of(time));
    }
}
