package io.akkord.learn.onnx.internal.format;

import com.google.protobuf.CodedOutputStream;
import io.akkord.api.internal.UnicodeText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.stream.LongStream;

/** A message of Protocol Buffers that is being written. For one thread. */
final class Message {
    private static final int BUFFER_BYTES = 64;

    private interface Write {
        void to(CodedOutputStream out) throws IOException;
    }

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final CodedOutputStream coded = CodedOutputStream.newInstance(bytes, BUFFER_BYTES);

    Message number(int field, long value) {
        return write(out -> out.writeInt64(field, value));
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
        return write(out -> out.writeByteArray(field, value.bytes(), value.from(), value.to() - value.from()));
    }

    Message bytes(int field, byte[] value) {
        return message(field, EncodedMessage.of(value));
    }

    /** Adds the fields of another message. */
    Message append(EncodedMessage fields) {
        return write(out -> out.writeRawBytes(fields.bytes(), fields.from(), fields.to() - fields.from()));
    }

    EncodedMessage encoded() {
        return EncodedMessage.of(toBytes());
    }

    byte[] toBytes() {
        write(CodedOutputStream::flush);
        return bytes.toByteArray();
    }

    private Message write(Write write) {
        try {
            write.to(coded);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
