package io.akkord.persistence.schema.cbor;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.persistence.schema.cbor.FieldCodec.Plain;
import java.io.IOException;

/**
 * Jackson module that writes {@code int[]} and {@code long[]} as one binary value each: length and differences, by
 * {@link PackedWriter}. Ascending and constant columns so take one byte an entry. {@code byte[]} stays plain binary.
 */
public final class PackedArrays extends SimpleModule {
    private static final long serialVersionUID = 1L;

    public PackedArrays() {
        super("akkord-packed-arrays");
        addSerializer(int[].class, new Packer<>(int[].class, Plain.INTS));
        addDeserializer(int[].class, new Unpacker<>(int[].class, Plain.INTS));
        addSerializer(long[].class, new Packer<>(long[].class, Plain.LONGS));
        addDeserializer(long[].class, new Unpacker<>(long[].class, Plain.LONGS));
    }

    private static final class Packer<A> extends StdSerializer<A> {
        private static final long serialVersionUID = 1L;
        private final Plain codec;

        Packer(Class<A> type, Plain codec) {
            super(type);
            this.codec = codec;
        }

        @Override
        public void serialize(A column, JsonGenerator out, SerializerProvider provider) throws IOException {
            codec.write(out, column);
        }
    }

    private static final class Unpacker<A> extends StdDeserializer<A> {
        private static final long serialVersionUID = 1L;
        private final Plain codec;
        private final Class<A> type;

        Unpacker(Class<A> type, Plain codec) {
            super(type);
            this.type = type;
            this.codec = codec;
        }

        @Override
        public A deserialize(JsonParser in, DeserializationContext context) throws IOException {
            return type.cast(codec.read(in));
        }
    }
}
