package io.akkord.stream.internal.registry;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.akkord.formats.name.NameMatching;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.generic.IndexedRecord;

/** Takes a value apart into the fields of an Avro record. A component is written to the field from which it would be read. */
final class AvroFields {

    /** Says that no instance of a class fits a schema, so that the program is to blame and not the record. */
    static final class MismatchException extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        MismatchException(String message) {
            super(message);
        }
    }

    private static final ClassValue<Map<Schema, Map<String, Method>>> ACCESSORS = new ClassValue<>() {
        @Override
        protected Map<Schema, Map<String, Method>> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    /** If its sample does not fit a schema, no value of a class does. */
    private static final Map<Class<?>, Object> SAMPLES = Stream.of(
                    "", true, 0, 0L, 0f, 0d, Instant.EPOCH, LocalDate.EPOCH)
            .collect(Collectors.toMap(Object::getClass, sample -> sample));

    private AvroFields() {}

    /** Returns nothing if the value is of a kind that has no fields. */
    static Optional<Map<String, Object>> of(Object value, Schema schema) {
        Map<String, Object> fields = new HashMap<>();
        switch (value) {
            case Map<?, ?> map -> map.forEach((name, each) -> fields.put(name.toString(), each));
            case IndexedRecord record ->
                record.getSchema().getFields().forEach(field -> fields.put(field.name(), record.get(field.pos())));
            case Record _ ->
                ACCESSORS
                        .get(value.getClass())
                        .computeIfAbsent(schema, same -> accessors(value.getClass(), schema))
                        .forEach((name, accessor) -> {
                            try {
                                fields.put(name, accessor.invoke(value));
                            } catch (ReflectiveOperationException e) {
                                throw new IllegalArgumentException(accessor + " has failed", e);
                            }
                        });
            case null, default -> {
                return Optional.empty();
            }
        }
        return Optional.of(fields);
    }

    private static Map<String, Method> accessors(Class<?> type, Schema schema) {
        List<Method> all = Stream.of(type.getRecordComponents())
                .map(RecordComponent::getAccessor)
                .toList();
        List<String> names = all.stream().map(AvroFields::name).toList();
        Map<String, Method> byField = new HashMap<>();
        for (Method accessor : all) {
            String name = name(accessor);
            // A field such as _id is only read into a component of exactly that name.
            List<String> free = schema.getFields().stream()
                    .map(Schema.Field::name)
                    .filter(field -> field.equals(name) || !(names.contains(field) || field.startsWith("_")))
                    .toList();
            List<String> found = NameMatching.candidates(name, free);
            if (found.size() != 1 || byField.put(found.get(0), accessor) != null) {
                throw mismatch(
                        type,
                        schema,
                        found.isEmpty() ? "has no field for " + name : "has no field that only " + name + " fits");
            }
            if (!mayFit(accessor.getReturnType(), schema.getField(found.get(0)).schema())) {
                throw mismatch(
                        type,
                        schema,
                        "cannot hold the type " + accessor.getReturnType().getSimpleName() + " in " + found.get(0));
            }
            accessor.setAccessible(true);
        }
        for (Schema.Field field : schema.getFields()) {
            if (!byField.containsKey(field.name())
                    && !field.hasDefaultValue()
                    && !field.schema().isNullable()) {
                throw mismatch(type, schema, "needs a value for " + field.name());
            }
        }
        return byField;
    }

    private static boolean mayFit(Class<?> type, Schema schema) {
        if (schema.isUnion()) {
            return schema.getTypes().stream().anyMatch(branch -> mayFit(type, branch));
        }
        Object sample = SAMPLES.get(MethodType.methodType(type).wrap().returnType());
        if (sample == null || (sample instanceof String && schema.getType() == Schema.Type.ENUM)) {
            return true;
        }
        try {
            return AvroDatum.of(sample, schema) != null;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static String name(Method accessor) {
        JsonProperty renamed = accessor.getAnnotation(JsonProperty.class);
        return renamed == null || renamed.value().isEmpty() ? accessor.getName() : renamed.value();
    }

    private static MismatchException mismatch(Class<?> type, Schema schema, String finding) {
        return new MismatchException("the class " + type.getSimpleName() + " does not fit the Avro record "
                + schema.getName() + ", which " + finding);
    }
}
