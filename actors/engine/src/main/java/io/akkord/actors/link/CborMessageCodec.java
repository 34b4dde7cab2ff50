package io.akkord.actors.link;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import com.fasterxml.jackson.module.paramnames.ParameterNamesModule;
import io.akkord.actors.serialization.WellFormedTexts;
import io.akkord.core.link.LinkCodecs;
import io.akkord.core.link.MessageCodec;
import io.akkord.core.message.ToPeer;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.execution.value.bean.CheckedTimes;
import io.akkord.persistence.schema.cbor.PackedArrays;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;

/**
 * Messages of one sealed type as bytes: the place of the record among the permitted ones, then the record as CBOR with
 * packed columns. Nothing but the permitted records can come out, without a null anywhere in them. Safe for use by several threads.
 *
 * <p>A lone surrogate arrives as U+FFFD. Only diagnostic text can have one: names are checked before they are sent, and
 * values travel as bytes.
 *
 * @param <M> the sealed type
 */
public final class CborMessageCodec<M> implements MessageCodec<M> {
    public static final LinkCodecs ALL = new LinkCodecs(
            new CborMessageCodec<>(ToWorker.class),
            new CborMessageCodec<>(ToSupervisor.class),
            new CborMessageCodec<>(ToPeer.class));

    private static final int DEEPEST = 64;

    /** Initialized by the first message that leaves the process, which a local session never sends. */
    private static final class Mapper {
        static final ObjectMapper CBOR = CBORMapper.builder(CBORFactory.builder()
                        .enable(CBORGenerator.Feature.LENIENT_UTF_ENCODING)
                        .streamReadConstraints(StreamReadConstraints.builder()
                                .maxNestingDepth(DEEPEST)
                                .build())
                        .build())
                .addModule(new ParameterNamesModule())
                .addModule(new Jdk8Module())
                .addModule(new JavaTimeModule())
                .addModule(new CheckedTimes())
                .addModule(new WellFormedTexts())
                .addModule(new PackedArrays())
                .enable(
                        DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                        DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
                        DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                        DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                // A message has only its components, whatever its other methods are called.
                .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
                .defaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL))
                .build();
    }

    private final Class<?>[] types;

    public CborMessageCodec(Class<M> sealed) {
        this.types = sealed.getPermittedSubclasses();
    }

    @Override
    public byte[] encode(M message) {
        int tag = Arrays.asList(types).indexOf(message.getClass());
        try {
            byte[] body = Mapper.CBOR.writeValueAsBytes(message);
            byte[] all = new byte[body.length + 1];
            all[0] = (byte) tag;
            System.arraycopy(body, 0, all, 1, body.length);
            return all;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot encode " + message.getClass().getSimpleName(), e);
        }
    }

    /**
     * Reads a message.
     *
     * @throws IllegalArgumentException if the bytes are not one
     */
    @SuppressWarnings("unchecked")
    @Override
    public M decode(byte[] bytes) {
        int type = bytes.length == 0 ? -1 : Byte.toUnsignedInt(bytes[0]);
        if (type < 0 || type >= types.length) {
            throw new IllegalArgumentException("not a message of a link: " + bytes.length + " bytes");
        }
        try {
            Object message = Mapper.CBOR.readValue(bytes, 1, bytes.length - 1, types[type]);
            if (message == null) {
                throw new IllegalArgumentException("nothing where a " + types[type].getSimpleName() + " should be");
            }
            return (M) message;
        } catch (IOException e) {
            throw new IllegalArgumentException("malformed " + types[type].getSimpleName() + ": " + e.getMessage(), e);
        }
    }
}
