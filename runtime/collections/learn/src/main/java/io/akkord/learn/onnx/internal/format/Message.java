package io.akkord.learn.onnx.internal.format;

import io.akkord.api.internal.UnicodeText;
import java.io.ByteArrayOutputStream;
import java.util.stream.LongStream;

/** A message of Protocol Buffers that is being written. For one thread. */
final class Message {
    static final int VARINT = 0;
    static final int FIXED_64 = 1;
    static final int DELIMITED = 2;
    static final int FIXED_32 = 5;
    static final int TYPE_BITS = 3;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    Message number(int field, long value) {
        varint(field << TYPE_BITS | VARINT);
        varint(value);
        return this;
    }

    Message numbers(int field, long... values) {
        LongStream.of(values).forEach(value -> number(field, value));
        return this;
    }

    Message text(int field, String value) {
        return bytes(field, UnicodeText.toUtf8("the string", value));
    }

    Message message(int field, Message value) {
        return bytes(field, value.toBytes());
    }

    Message message(int field, EncodedMessage value) {
        varint(field << TYPE_BITS | DELIMITED);
        varint((long) value.to() - value.from());
        return append(value);
    }

    Message bytes(int field, byte[] value) {
        return message(field, EncodedMessage.of(value));
    }

    /** Adds the fields of another message. */
    Message append(EncodedMessage fields) {
        out.write(fields.bytes(), fields.from(), fields.to() - fields.from());
        return this;
    }

    EncodedMessage encoded() {
        return EncodedMessage.of(toBytes());
    }

    byte[] toBytes() {
        return out.toByteArray();
    }

    private void varint(long value) {
        long rest = value;
        for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
            out.write((int) (rest & 0x7F) | 0x80);
        }
        out.write((int) rest);
    }
}
