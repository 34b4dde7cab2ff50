package io.akkord.persistence.schema.cbor;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.SerializedString;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.Map;

/** Writes a record as a map of indefinite length, in the order of its components, and reads it in any order. */
final class RecordCodec {

    private record Component(SerializedString name, Field field, FieldCodec codec) {}

    private static final ClassValue<RecordCodec> CODECS = new ClassValue<>() {
        @Override
        protected RecordCodec computeValue(Class<?> type) {
            try {
                return new RecordCodec(type);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("the components of " + type.getName() + " are not accessible", e);
            }
        }
    };

    private final Component[] components;
    private final Map<String, Integer> positions = new HashMap<>();
    private final Constructor<?> constructor;

    private RecordCodec(Class<?> type) throws ReflectiveOperationException {
        RecordComponent[] declared = type.getRecordComponents();
        Class<?>[] types = new Class<?>[declared.length];
        components = new Component[declared.length];
        for (int i = 0; i < declared.length; i++) {
            String name = declared[i].getName();
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            components[i] = new Component(new SerializedString(name), field, FieldCodec.of(field.getGenericType()));
            positions.put(name, i);
            types[i] = field.getType();
        }
        constructor = type.getDeclaredConstructor(types);
        constructor.setAccessible(true);
    }

    static RecordCodec forClass(Class<?> type) {
        return CODECS.get(type);
    }

    void write(JsonGenerator out, Object record) throws IOException {
        out.writeStartObject();
        try {
            for (Component component : components) {
                out.writeFieldName(component.name());
                component.codec().writeNullable(out, component.field().get(record));
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the fields of " + constructor.getName() + " cannot be read", e);
        }
        out.writeEndObject();
    }

    Object read(JsonParser in) throws IOException {
        FieldCodec.expect(in, JsonToken.START_OBJECT);
        Object[] values = new Object[components.length];
        while (in.nextToken() == JsonToken.FIELD_NAME) {
            Integer position = positions.get(in.currentName());
            if (position == null || values[position] != null) {
                throw new IOException("the field \"" + in.currentName() + "\" is unknown or repeated");
            }
            in.nextToken();
            values[position] = components[position].codec().read(in);
        }
        FieldCodec.expect(in, JsonToken.END_OBJECT);
        return construct(values);
    }

    private Object construct(Object[] values) throws IOException {
        for (int i = 0; i < values.length; i++) {
            if (values[i] == null) {
                throw new IOException("the field \"" + components[i].name() + "\" is missing");
            }
        }
        try {
            return constructor.newInstance(values);
        } catch (InvocationTargetException e) {
            if (e.getTargetException() instanceof Error error) {
                throw error;
            }
            throw new IOException(e.getTargetException().getMessage(), e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(constructor + " cannot be called", e);
        }
    }
}
