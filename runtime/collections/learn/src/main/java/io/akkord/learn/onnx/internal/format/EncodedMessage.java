package io.akkord.learn.onnx.internal.format;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.akkord.learn.data.LearnException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A message of Protocol Buffers that is read where it lies, so that large weights are not copied. Immutable. */
record EncodedMessage(byte[] bytes, int from, int to) {

    /** One field, whose tag begins at {@code start}. Its content excludes the tag and the length. */
    record Field(int number, int type, int start, EncodedMessage content) {

        void copyTo(Message out) {
            out.append(new EncodedMessage(content.bytes, start, content.to));
        }
    }

    static EncodedMessage of(byte[] bytes) {
        return new EncodedMessage(bytes, 0, bytes.length);
    }

    Stream<Field> fields() {
        CodedInputStream in = input();
        return Stream.iterate(next(in), Optional::isPresent, _ -> next(in)).map(Optional::orElseThrow);
    }

    private Optional<Field> next(CodedInputStream in) {
        try {
            if (in.isAtEnd()) {
                return Optional.empty();
            }
            int start = position(in);
            int tag = in.readTag();
            int type = WireFormat.getTagWireType(tag);
            int length = type == WireFormat.WIRETYPE_LENGTH_DELIMITED ? in.readRawVarint32() : 0;
            int first = position(in);
            switch (type) {
                case WireFormat.WIRETYPE_LENGTH_DELIMITED -> in.skipRawBytes(length);
                case WireFormat.WIRETYPE_START_GROUP, WireFormat.WIRETYPE_END_GROUP -> throw damaged();
                default -> in.skipField(tag);
            }
            return Optional.of(new Field(
                    WireFormat.getTagFieldNumber(tag), type, start, new EncodedMessage(bytes, first, position(in))));
        } catch (IOException _) {
            throw damaged();
        }
    }

    /** Returns the content of each field of this number. */
    Stream<EncodedMessage> all(int number) {
        return fields().filter(field -> field.number == number).map(Field::content);
    }

    /** Returns the content of the first field of this number, which is empty if there is none. */
    EncodedMessage first(int number) {
        return all(number).findFirst().orElseGet(() -> of(new byte[0]));
    }

    String text() {
        return new String(bytes, from, to - from, StandardCharsets.UTF_8);
    }

    List<String> texts(int number) {
        return all(number).map(EncodedMessage::text).toList();
    }

    /** Reads the content as one integer or as packed ones. */
    LongStream varints() {
        LongStream.Builder values = LongStream.builder();
        try {
            for (CodedInputStream in = input(); !in.isAtEnd(); ) {
                values.add(in.readInt64());
            }
        } catch (IOException _) {
            throw damaged();
        }
        return values.build();
    }

    /** Reads the content as integers of 4 or 8 bytes each. */
    LongStream fixed(int size) {
        ByteBuffer in = buffer();
        return IntStream.range(0, (to - from) / size)
                .mapToLong(i -> size == Long.BYTES ? in.getLong(from + i * size) : in.getInt(from + i * size));
    }

    DoubleStream floats() {
        return fixed(Float.BYTES).mapToDouble(bits -> Float.intBitsToFloat((int) bits));
    }

    /** Returns a copy in which the content of each field of this number is changed. All fields keep their order. */
    EncodedMessage map(int number, UnaryOperator<EncodedMessage> change) {
        Message out = new Message();
        fields().forEach(field -> {
            if (field.number == number) {
                out.message(number, change.apply(field.content));
            } else {
                field.copyTo(out);
            }
        });
        return out.encoded();
    }

    EncodedMessage without(int number, Predicate<EncodedMessage> isDropped) {
        Message out = new Message();
        fields().filter(field -> field.number != number || !isDropped.test(field.content))
                .forEach(field -> field.copyTo(out));
        return out.encoded();
    }

    private ByteBuffer buffer() {
        return ByteBuffer.wrap(bytes, from, to - from).order(ByteOrder.LITTLE_ENDIAN);
    }

    private CodedInputStream input() {
        return CodedInputStream.newInstance(bytes, from, to - from);
    }

    private int position(CodedInputStream in) {
        return from + in.getTotalBytesRead();
    }

    static LearnException damaged() {
        return new LearnException("the model is not an ONNX file, or is truncated; export or copy it again");
    }
}
