package io.akkord.table.internal.source.thrift;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A view of a struct that knows where its fields begin, and decodes one when it is asked for; so a large message takes
 * little more memory than its bytes. Damage shows as {@link IllegalArgumentException} or {@link BufferUnderflowException}.
 */
public final class Struct {
    private static final int MAX_DEPTH = 32;
    static final int FIELDS = 20;

    private final ByteBuffer bytes;
    private final int[] starts = new int[FIELDS];
    private final byte[] types = new byte[FIELDS];

    /** The struct at the position of the buffer, which is moved to its end. */
    public Struct(ByteBuffer in) {
        bytes = in.duplicate();
        passFields(in, 0);
    }

    public boolean has(int field) {
        return types[field] != WireType.STOP;
    }

    /** A field of the type {@code i32}, or an enum; 0 if it is missing. */
    public int i32(int field) {
        return has(field) ? signed((int) varint(at(field, WireType.I32))) : 0;
    }

    /** 0 if it is missing. */
    public long i64(int field) {
        long zigzag = has(field) ? varint(at(field, WireType.I64)) : 0;
        return (zigzag >>> 1) ^ -(zigzag & 1);
    }

    public boolean isFalse(int field) {
        return types[field] == WireType.FALSE;
    }

    int type(int field) {
        return types[field];
    }

    public String text(int field) {
        return StandardCharsets.UTF_8.decode(binary(field)).toString();
    }

    public ByteBuffer binary(int field) {
        ByteBuffer in = at(field, WireType.BINARY);
        int size = size(in);
        return in.slice(in.position(), size).order(ByteOrder.LITTLE_ENDIAN);
    }

    public Struct struct(int field) {
        return new Struct(at(field, WireType.STRUCT));
    }

    /** The elements of a list, one at a time. */
    public Stream<Struct> structs(int field) {
        ByteBuffer in = at(field, WireType.LIST);
        return IntStream.range(0, listSize(in, in.get())).mapToObj(element -> new Struct(in));
    }

    /** The bytes of a field, which are equal if the values are. */
    public ByteBuffer encoded(int field) {
        ByteBuffer in = at(field, types[field]);
        pass(in, types[field], 1);
        return in.slice(starts[field], in.position() - starts[field]);
    }

    private ByteBuffer at(int field, int type) {
        require(types[field] == type, "a field is missing");
        return bytes.duplicate().position(starts[field]);
    }

    private void passFields(ByteBuffer in, int depth) {
        int field = 0;
        for (int head = in.get() & 0xff; head != WireType.STOP; head = in.get() & 0xff) {
            int type = head & 15;
            field = (short) (head >> 4 == 0 ? signed((int) varint(in)) : field + (head >> 4));
            if (depth == 0 && field >= 0 && field < FIELDS) {
                require(!has(field), "a field occurs twice");
                starts[field] = in.position();
                types[field] = (byte) type;
            }
            if (type != WireType.TRUE && type != WireType.FALSE) {
                pass(in, type, depth + 1);
            }
        }
    }

    private void pass(ByteBuffer in, int type, int depth) {
        require(depth < MAX_DEPTH, "it is nested too deeply");
        switch (type) {
            case WireType.TRUE, WireType.FALSE, WireType.BYTE -> in.get();
            case WireType.I16, WireType.I32, WireType.I64 -> varint(in);
            case WireType.DOUBLE -> in.getDouble();
            case WireType.BINARY -> in.position(size(in) + in.position());
            case WireType.STRUCT -> passFields(in, depth);
            case WireType.LIST -> {
                byte head = in.get();
                for (int left = listSize(in, head); left > 0; left--) {
                    pass(in, head & 15, depth + 1);
                }
            }
            default -> throw new IllegalArgumentException("a field has no known type");
        }
    }

    private static int listSize(ByteBuffer in, byte head) {
        int size = (head >> 4) & 15;
        return size == WireType.LONG_LIST ? size(in) : size;
    }

    private static int size(ByteBuffer in) {
        long size = varint(in);
        require(size >= 0 && size <= in.remaining(), "a field is longer than the remaining data");
        return (int) size;
    }

    private static long varint(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = in.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("a number is not terminated");
    }

    private static int signed(int zigzag) {
        return (zigzag >>> 1) ^ -(zigzag & 1);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
