package io.akkord.actors.serialization;

import akka.actor.ExtendedActorSystem;
import akka.serialization.SerializationExtension;
import akka.serialization.SerializerWithStringManifest;
import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import com.fasterxml.jackson.module.paramnames.ParameterNamesModule;
import io.akkord.execution.value.bean.CheckedTimes;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Messages between nodes as CBOR within limits: nesting is at most 64 deep, and only our own protocol comes out, without a
 * null anywhere in it. Bytes that are no record, such as compressed ones, are refused before Jackson sees them.
 *
 * <p>A lone surrogate arrives as U+FFFD, because a message that cannot be encoded would leave its receiver waiting. Only
 * diagnostic text can have one: names are checked before they are sent, and values travel as bytes.
 *
 * <p>Akka has such a serializer too. It is not used, because it ties every program that has it on the class path to one
 * version of Jackson. Akka makes all serializers with each actor system, also with those of a program that has nothing to do with
 * Akkord, so nothing of Jackson is touched before there is a message.
 */
public final class BoundedCborSerializer extends SerializerWithStringManifest {

    private static final int IDENTIFIER = 7042;
    private static final int DEEPEST = 64;
    private static final int LARGEST = 1024 * 1024;
    private static final List<String> PROTOCOLS = List.of("io.akkord.core.protocol.", "io.akkord.actors.protocol.");

    private final ExtendedActorSystem system;
    private volatile @Nullable ObjectMapper mapper;
    private final Map<String, Class<?>> messages = new ConcurrentHashMap<>();

    public BoundedCborSerializer(ExtendedActorSystem system) {
        this.system = system;
    }

    /** Two threads may each make one at first: they are the same. */
    private ObjectMapper mapper() {
        ObjectMapper known = mapper;
        if (known == null) {
            known = newMapper(system);
            mapper = known;
        }
        return known;
    }

    private static ObjectMapper newMapper(ExtendedActorSystem system) {
        CBORFactory factory = CBORFactory.builder()
                .enable(CBORGenerator.Feature.LENIENT_UTF_ENCODING)
                .streamReadConstraints(
                        StreamReadConstraints.builder().maxNestingDepth(DEEPEST).build())
                .build();
        return CBORMapper.builder(factory)
                .addModule(new ActorRefModule(system))
                .addModule(new ProtocolModule())
                .addModule(new ParameterNamesModule(JsonCreator.Mode.PROPERTIES))
                .addModule(new Jdk8Module())
                .addModule(new JavaTimeModule())
                .addModule(new CheckedTimes())
                .addModule(new WellFormedTexts())
                .visibility(PropertyAccessor.FIELD, Visibility.ANY)
                // Methods such as isTransient() are not properties.
                .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
                .disable(
                        SerializationFeature.WRITE_DATES_AS_TIMESTAMPS,
                        SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS,
                        SerializationFeature.FAIL_ON_EMPTY_BEANS)
                // Unknown, missing or null components are errors, never silently zero or null: no actor has to ask.
                .enable(
                        DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                        DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                        DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
                        DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                        DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .defaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL))
                .build();
    }

    @Override
    public int identifier() {
        return IDENTIFIER;
    }

    @Override
    public String manifest(Object message) {
        return message.getClass().getName();
    }

    @Override
    public byte[] toBinary(Object message) {
        try {
            return mapper().writeValueAsBytes(message);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot encode " + manifest(message), e);
        }
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) {
        if (bytes.length > LARGEST) {
            throw refusal("it has " + bytes.length + " bytes, the limit is " + LARGEST);
        }
        if (!isRecord(bytes)) {
            throw refusal("it is compressed or is not a record");
        }
        Class<?> type = messages.computeIfAbsent(manifest, this::find);
        try {
            return mapper().readValue(bytes, type);
        } catch (IOException e) {
            throw new IllegalArgumentException("malformed " + type.getSimpleName() + ": " + e.getMessage(), e);
        }
    }

    /** A CBOR record begins with a map or an array; neither gzip nor LZ4 frames do. */
    private static boolean isRecord(byte[] bytes) {
        int major = bytes.length == 0 ? 0 : (bytes[0] & 0xE0) >>> 5;
        return major == 5 || major == 4;
    }

    /** The records that this serializer is bound to, and no others of their package. */
    private Class<?> find(String manifest) {
        if (PROTOCOLS.stream().anyMatch(manifest::startsWith)) {
            try {
                Class<?> type = Class.forName(manifest, false, getClass().getClassLoader());
                if (type.isRecord() && SerializationExtension.get(system).serializerFor(type) == this) {
                    return type;
                }
            } catch (ClassNotFoundException | NotSerializableException e) {
                throw refusal("its class is " + manifest + ": " + e);
            }
        }
        throw refusal("its class is " + manifest);
    }

    private static IllegalArgumentException refusal(String why) {
        return new IllegalArgumentException(
                "a message was refused: " + why, new NotSerializableException("akkord-cbor"));
    }
}
