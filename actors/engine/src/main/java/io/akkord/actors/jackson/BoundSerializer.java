package io.akkord.actors.jackson;

import akka.actor.ExtendedActorSystem;
import akka.serialization.jackson.JacksonObjectMapperProvider;
import akka.serialization.jackson.JacksonSerializer;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.jsontype.PolymorphicTypeValidator;
import io.akkord.execution.allow.NotAllowedException;
import io.akkord.execution.value.type.ClassFinder;
import io.akkord.execution.value.type.UndecodableException;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Akka's serializer on a copy of its mapper, which writes hash tables in a fixed order and accepts only allowed classes. It neither
 * writes nor reads compressed payloads, so the limits of size apply to what Jackson really parses.
 */
final class BoundSerializer extends JacksonSerializer {

    private static final byte[] GZIP = {0x1f, (byte) 0x8b};
    private static final byte[] LZ4 = {(byte) 0x87, (byte) 0xd9, 0x6d, (byte) 0xf6};

    private final Set<String> migrated;

    private BoundSerializer(ExtendedActorSystem system, String name, ObjectMapper mapper) {
        super(system, name, mapper);
        this.migrated = JacksonObjectMapperProvider.configForBinding(
                        name, system.settings().config())
                .getObject("migrations")
                .keySet();
    }

    /** @param classes null for a serializer that only writes */
    static BoundSerializer of(ExtendedActorSystem system, String name, @Nullable ClassFinder classes) {
        // Akka has created the mapper, with the factory of its format, when it started its own serializer.
        ObjectMapper mapper = JacksonObjectMapperProvider.get(system)
                .getOrCreate(name, Optional.empty())
                .copy()
                .registerModule(OrderedContainers.module());
        mapper.setTypeFactory(
                mapper.getTypeFactory().withClassLoader(system.dynamicAccess().classLoader()));
        mapper.getFactory()
                .setStreamReadConstraints(StreamReadConstraints.builder()
                        .maxStringLength(Integer.MAX_VALUE)
                        .build());
        if (classes != null) {
            mapper.setPolymorphicTypeValidator(new AllowedNames(classes, mapper.getPolymorphicTypeValidator()));
        }
        return new BoundSerializer(system, name, mapper);
    }

    byte[] write(Object value, UnaryOperator<Object> ordered) {
        try {
            return objectMapper()
                    .writer()
                    .withAttribute(OrderedContainers.class, ordered)
                    .writeValueAsBytes(value);
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    Object read(byte[] bytes, String manifest, ClassFinder classes) {
        if (startsWith(bytes, GZIP) || startsWith(bytes, LZ4)) {
            throw UndecodableException.permanent(
                    "a value of " + manifest + " is compressed, but Akkord accepts only uncompressed payloads", null);
        }
        requireReadable(manifest, classes);
        Object value;
        try {
            value = fromBinary(bytes, manifest);
        } catch (Exception e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (cause instanceof NotAllowedException refused) {
                    throw refused;
                }
            }
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        classes.find(value.getClass().getName());
        return value;
    }

    /** A migration may lead to another class, which the settings have chosen and not the payload. */
    private void requireReadable(String manifest, ClassFinder classes) {
        String name = manifest.replaceFirst("#\\d+$", "");
        if (name.isEmpty() || migrated.contains(name)) {
            return;
        }
        classes.find(name);
        if (!manifest.equals(name) && !manifest.endsWith("#1")) {
            // Akka would read it as if nothing had changed.
            throw new UndecodableException(
                    "a value was stored as " + manifest + ", but this process has no migration for"
                            + " that class; add it to akka.serialization.jackson.migrations");
        }
    }

    private static boolean startsWith(byte[] bytes, byte[] mark) {
        return bytes.length >= mark.length && Arrays.equals(bytes, 0, mark.length, mark, 0, mark.length);
    }

    /** Checks the names of classes in the data against the allow-list, before the user's own validator sees them. */
    private static final class AllowedNames extends PolymorphicTypeValidator {
        private static final long serialVersionUID = 1L;

        private final transient ClassFinder classes;
        private final PolymorphicTypeValidator next;

        AllowedNames(ClassFinder classes, PolymorphicTypeValidator next) {
            this.classes = classes;
            this.next = next;
        }

        @Override
        public Validity validateBaseType(MapperConfig<?> config, JavaType base) {
            return next.validateBaseType(config, base) == Validity.DENIED ? Validity.DENIED : Validity.INDETERMINATE;
        }

        @Override
        public Validity validateSubClassName(MapperConfig<?> config, JavaType base, String name)
                throws JsonMappingException {
            classes.find(name);
            // Jackson would not check the type arguments that may follow the name.
            return next.validateBaseType(config, base) == Validity.ALLOWED
                            || next.validateSubClassName(config, base, name) != Validity.DENIED
                    ? Validity.INDETERMINATE
                    : Validity.DENIED;
        }

        @Override
        public Validity validateSubType(MapperConfig<?> config, JavaType base, JavaType type)
                throws JsonMappingException {
            requireArguments(type);
            boolean isAllowed = next.validateBaseType(config, base) == Validity.ALLOWED
                    || next.validateSubClassName(
                                    config, base, type.getRawClass().getName())
                            == Validity.ALLOWED;
            return isAllowed ? Validity.ALLOWED : next.validateSubType(config, base, type);
        }

        private void requireArguments(JavaType type) {
            for (JavaType argument : type.getBindings().getTypeParameters()) {
                classes.find(argument.getRawClass().getName());
                requireArguments(argument);
            }
        }
    }
}
