package io.akkord.persistence.schema.cbor;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.akkord.api.internal.UnicodeText;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes and reads the values of one of the types that a field of a stored record may have. */
interface FieldCodec {

    void write(JsonGenerator out, Object value) throws IOException;

    /** Reads the value that begins at the parser's current token. */
    Object read(JsonParser in) throws IOException;

    default void writeNullable(JsonGenerator out, @Nullable Object value) throws IOException {
        if (value == null) {
            out.writeNull();
        } else {
            write(out, value);
        }
    }

    static FieldCodec of(Type type) {
        for (Plain plain : Plain.values()) {
            if (plain.type.equals(type)) {
                return plain;
            }
        }
        if (type instanceof Class<?> record && record.isRecord()) {
            return new Nested(record);
        }
        if (type instanceof ParameterizedType list && list.getRawType().equals(List.class)) {
            return new ListOf(of(list.getActualTypeArguments()[0]));
        }
        throw new IllegalArgumentException("a stored record cannot have a field of type " + type.getTypeName());
    }

    static void expect(JsonParser in, JsonToken token) throws IOException {
        if (!in.hasToken(token)) {
            throw new IOException("expected " + token + " but found " + in.currentToken() + " at \""
                    + in.getParsingContext().pathAsPointer() + "\"");
        }
    }

    /** Types whose values are one CBOR item. Arrays of numbers are packed into a byte string. */
    enum Plain implements FieldCodec {
        BOOLEAN(boolean.class, JsonToken.VALUE_TRUE),
        INT(int.class, JsonToken.VALUE_NUMBER_INT),
        LONG(long.class, JsonToken.VALUE_NUMBER_INT),
        DOUBLE(double.class, JsonToken.VALUE_NUMBER_FLOAT),
        STRING(String.class, JsonToken.VALUE_STRING),
        BYTES(byte[].class, JsonToken.VALUE_EMBEDDED_OBJECT),
        INTS(int[].class, JsonToken.VALUE_EMBEDDED_OBJECT),
        LONGS(long[].class, JsonToken.VALUE_EMBEDDED_OBJECT);

        private final Type type;
        private final JsonToken token;

        Plain(Type type, JsonToken token) {
            this.type = type;
            this.token = token;
        }

        @Override
        public void write(JsonGenerator out, Object value) throws IOException {
            switch (this) {
                case BOOLEAN -> out.writeBoolean((boolean) value);
                case INT -> out.writeNumber((int) value);
                case LONG -> out.writeNumber((long) value);
                case DOUBLE -> out.writeNumber((double) value);
                case STRING -> out.writeString((String) value);
                case BYTES -> out.writeBinary((byte[]) value);
                case INTS, LONGS -> out.writeBinary(pack(value));
            }
        }

        @Override
        public Object read(JsonParser in) throws IOException {
            if (this == BOOLEAN && in.hasToken(JsonToken.VALUE_FALSE)) {
                return false;
            }
            expect(in, token);
            return switch (this) {
                case BOOLEAN -> true;
                case INT -> in.getIntValue();
                case LONG -> in.getLongValue();
                case DOUBLE -> in.getDoubleValue();
                case STRING -> UnicodeText.requireWellFormed("the text", in.getText());
                case BYTES -> in.getBinaryValue();
                case INTS, LONGS -> unpack(in.getBinaryValue());
            };
        }

        private byte[] pack(Object column) {
            PackedWriter packed = new PackedWriter();
            if (this == INTS) {
                packed.ints((int[]) column);
            } else {
                packed.longs((long[]) column);
            }
            return packed.toBytes();
        }

        private Object unpack(byte[] bytes) {
            PackedReader packed = new PackedReader(bytes);
            Object column = this == INTS ? packed.ints() : packed.longs();
            if (!packed.atEnd()) {
                throw new IllegalArgumentException("a packed column is followed by further bytes");
            }
            return column;
        }
    }

    /** The codec is looked up on use, because a record may contain records of its own type. */
    record Nested(Class<?> type) implements FieldCodec {

        @Override
        public void write(JsonGenerator out, Object value) throws IOException {
            RecordCodec.forClass(type).write(out, value);
        }

        @Override
        public Object read(JsonParser in) throws IOException {
            return RecordCodec.forClass(type).read(in);
        }
    }

    /** A list is an array of definite length. */
    record ListOf(FieldCodec elements) implements FieldCodec {

        @Override
        public void write(JsonGenerator out, Object value) throws IOException {
            List<?> list = (List<?>) value;
            out.writeStartArray(list, list.size());
            for (Object element : list) {
                elements.writeNullable(out, element);
            }
            out.writeEndArray();
        }

        @Override
        public Object read(JsonParser in) throws IOException {
            expect(in, JsonToken.START_ARRAY);
            List<Object> list = new ArrayList<>();
            while (in.nextToken() != JsonToken.END_ARRAY) {
                list.add(elements.read(in));
            }
            return list;
        }
    }
}
