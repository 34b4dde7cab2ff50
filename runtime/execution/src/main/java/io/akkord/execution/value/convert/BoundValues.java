package io.akkord.execution.value.convert;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.akkord.api.AkkordException;
import io.akkord.execution.value.bean.Cbor;
import io.akkord.execution.value.type.ClassFinder;
import io.akkord.execution.value.type.Notices;
import io.akkord.execution.value.type.UndecodableException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Stores an object as a list of the three parts of its {@link Serializers.Payload}. */
public final class BoundValues {

    private BoundValues() {}

    static Converter writing(Serializers all, String serializer, Class<?> type, ClassFinder present) {
        return new Converter(
                Converter.Kind.SERIALIZER,
                type.getName(),
                (value, ordered) -> store(all, serializer, value, ordered, present),
                stored -> all.read(payload(stored), present));
    }

    static Converter reading(Serializers all, String name, ClassFinder classes) {
        return new Converter(
                Converter.Kind.SERIALIZER,
                name,
                (value, ordered) -> Converter.DECLINED,
                stored -> all.read(payload(stored), classes));
    }

    /** What the serializer would not bring back is left to Akkord's own formats, which reproduce or refuse it. */
    private static Object store(
            Serializers all, String serializer, Object value, UnaryOperator<Object> ordered, ClassFinder present) {
        Serializers.Payload payload;
        Optional<String> difference;
        try {
            payload = all.write(serializer, value, ordered);
        } catch (AkkordException ofTheSettings) {
            throw ofTheSettings;
        } catch (RuntimeException e) {
            return decline(value, serializer, "cannot write it: " + firstLine(e));
        }
        try {
            difference = Difference.between(value, all.read(payload, present));
        } catch (RuntimeException e) {
            return decline(value, serializer, "cannot read it back: " + firstLine(e));
        }
        return difference.isPresent()
                ? decline(value, serializer, "would change value" + difference.get())
                : List.of(payload.serializer(), payload.manifest(), payload.bytes());
    }

    private static Object decline(Object value, String serializer, String reason) {
        Notices.once(
                value.getClass(),
                "stored by its fields",
                () -> "A " + value.getClass().getName()
                        + " is stored by its fields, to which no JacksonMigration applies, because " + serializer + " "
                        + reason + ". Annotate the class, or change akka.serialization.jackson.");
        return Converter.DECLINED;
    }

    private static String firstLine(RuntimeException e) {
        return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
    }

    private static Serializers.Payload payload(@Nullable Object stored) {
        if (stored instanceof List<?> parts
                && parts.size() == 3
                && parts.get(0) instanceof String serializer
                && parts.get(1) instanceof String manifest
                && parts.get(2) instanceof byte[] bytes) {
            return new Serializers.Payload(serializer, manifest, bytes);
        }
        throw new UndecodableException("damaged value: an object is not stored as a serializer, a manifest and bytes");
    }

    /** Returns the JSON or CBOR of a stored object as maps and lists, for display. */
    public static Object withoutClass(@Nullable Object stored) {
        byte[] bytes = payload(stored).bytes();
        for (ObjectMapper format : List.of(new ObjectMapper(), Cbor.of(BoundValues.class))) {
            try {
                return format.readerFor(Object.class)
                        .with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                        .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                        .readValue(bytes);
            } catch (IOException otherFormat) {
                // The next format may fit.
            }
        }
        return bytes;
    }
}
