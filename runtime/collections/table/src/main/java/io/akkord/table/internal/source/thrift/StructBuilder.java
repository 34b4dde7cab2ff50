package io.akkord.table.internal.source.thrift;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Encodes a struct. Fields may be added in any order. */
public final class StructBuilder {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private int lastField;

    /** Begins with the fields of a struct, except for some. */
    public static StructBuilder copyOf(Struct struct, Integer... except) {
        StructBuilder copy = new StructBuilder();
        List<Integer> omitted = List.of(except);
        for (int field = 1; field < Struct.FIELDS; field++) {
            int type = struct.type(field);
            if (struct.has(field) && !omitted.contains(field)) {
                copy.field(field, type);
                if (type != WireType.TRUE && type != WireType.FALSE) {
                    ByteBuffer value = struct.encoded(field);
                    copy.out.write(value.array(), value.arrayOffset(), value.remaining());
                }
            }
        }
        return copy;
    }

    public StructBuilder i32(int field, int value) {
        return field(field, WireType.I32).signed(value);
    }

    public StructBuilder i64(int field, long value) {
        return field(field, WireType.I64).signed(value);
    }

    public StructBuilder text(int field, String value) {
        return field(field, WireType.BINARY).utf8(value);
    }

    public StructBuilder struct(int field, StructBuilder value) {
        return field(field, WireType.STRUCT).append(value.toBytes());
    }

    public StructBuilder listOf(int field, int only) {
        return list(field, WireType.I32, 1).signed(only);
    }

    public StructBuilder listOf(int field, String only) {
        return list(field, WireType.BINARY, 1).utf8(only);
    }

    public StructBuilder structs(int field, List<StructBuilder> elements) {
        list(field, WireType.STRUCT, elements.size());
        elements.forEach(element -> append(element.toBytes()));
        return this;
    }

    /** The fields, and the zero that ends them. */
    public byte[] toBytes() {
        return Arrays.copyOf(out.toByteArray(), out.size() + 1);
    }

    /** Seven bits a byte, the lowest first. */
    public static void writeVarint(long value, ByteArrayOutputStream out) {
        long rest = value;
        for (; rest >>> 7 != 0; rest >>>= 7) {
            out.write((int) rest | 0x80);
        }
        out.write((int) rest);
    }

    private StructBuilder field(int field, int type) {
        int step = field - lastField;
        boolean isShort = step > 0 && step <= 15;
        out.write(isShort ? (step << 4) | type : type);
        lastField = field;
        return isShort ? this : signed(field);
    }

    private StructBuilder list(int field, int type, int size) {
        field(field, WireType.LIST);
        out.write((WireType.LONG_LIST << 4) | type);
        writeVarint(size, out);
        return this;
    }

    private StructBuilder signed(long value) {
        writeVarint((value << 1) ^ (value >> 63), out);
        return this;
    }

    private StructBuilder utf8(String value) {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        writeVarint(bytes.length, out);
        return append(bytes);
    }

    private StructBuilder append(byte[] bytes) {
        out.writeBytes(bytes);
        return this;
    }
}
