package io.akkord.learn.onnx.internal.format;

import io.akkord.learn.data.LearnException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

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
        return StreamSupport.stream(
                new Spliterators.AbstractSpliterator<Field>(Long.MAX_VALUE, Spliterator.ORDERED) {
                    private final ByteBuffer in = buffer();

                    @Override
                    public boolean tryAdvance(Consumer<? super Field> action) {
                        if (!in.hasRemaining()) {
                            return false;
                        }
                        action.accept(next(in));
                        return true;
                    }
                },
                false);
    }

    private Field next(ByteBuffer in) {
        int start = in.position();
        int tag = (int) varint(in);
        int type = tag & ((1 << Message.TYPE_BITS) - 1);
        long length = switch (type) {
            case Message.VARINT -> lengthOfVarint(in);
            case Message.FIXED_64 -> Long.BYTES;
            case Message.FIXED_32 -> Integer.BYTES;
            case Message.DELIMITED -> varint(in);
            default -> throw damaged();
        };
        if (length < 0 || length > in.remaining()) {
            throw damaged();
        }
        int first = in.position();
        in.position(first + (int) length);
        return new Field(tag >>> Message.TYPE_BITS, type, start, new EncodedMessage(bytes, first, in.position()));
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
        for (ByteBuffer in = buffer(); in.hasRemaining(); ) {
            values.add(varint(in));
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

    private static int lengthOfVarint(ByteBuffer in) {
        int start = in.position();
        varint(in);
        int length = in.position() - start;
        in.position(start);
        return length;
    }

    private static long varint(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE && in.hasRemaining(); shift += 7) {
            byte next = in.get();
            value |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw damaged();
    }

    static LearnException damaged() {
        return new LearnException("the model is not an ONNX file, or is truncated; export or copy it again");
    }
}
