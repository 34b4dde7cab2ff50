package io.akkord.actors.jackson;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.MapType;
import java.io.IOException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Writes a set or map in the order that the writer's attribute gives it. The order of {@code Map.of} differs between processes, and a
 * replay would otherwise not recognize its own calls.
 */
final class OrderedContainers extends JsonSerializer<Object> implements ContextualSerializer {

    private final JsonSerializer<Object> plain;

    @SuppressWarnings("unchecked") // It gets a set for a set, and a map for a map.
    private OrderedContainers(JsonSerializer<?> plain) {
        this.plain = (JsonSerializer<Object>) plain;
    }

    static SimpleModule module() {
        SimpleModule module = new SimpleModule("akkord-ordered-containers");
        module.setSerializerModifier(new Wrapping());
        return module;
    }

    private static final class Wrapping extends BeanSerializerModifier {
        private static final long serialVersionUID = 1L;

        @Override
        public JsonSerializer<?> modifyCollectionSerializer(
                SerializationConfig config, CollectionType type, BeanDescription bean, JsonSerializer<?> plain) {
            return wrap(plain);
        }

        @Override
        public JsonSerializer<?> modifyMapSerializer(
                SerializationConfig config, MapType type, BeanDescription bean, JsonSerializer<?> plain) {
            return wrap(plain);
        }

        /** A serializer of the user's may need the collection's own class. */
        private static JsonSerializer<?> wrap(JsonSerializer<?> plain) {
            return plain.getClass()
                            .getName()
                            .matches("com\\.fasterxml\\..*\\.(Map|Collection|StringCollection)Serializer")
                    ? new OrderedContainers(plain)
                    : plain;
        }
    }

    @Override
    public JsonSerializer<?> createContextual(SerializerProvider provider, @Nullable BeanProperty property)
            throws JsonMappingException {
        return new OrderedContainers(provider.handlePrimaryContextualization(plain, property));
    }

    @Override
    public void serialize(Object value, JsonGenerator out, SerializerProvider provider) throws IOException {
        plain.serialize(ordered(value, provider), out, provider);
    }

    @Override
    public void serializeWithType(Object value, JsonGenerator out, SerializerProvider provider, TypeSerializer types)
            throws IOException {
        plain.serializeWithType(ordered(value, provider), out, provider, types);
    }

    @Override
    public boolean isEmpty(SerializerProvider provider, Object value) {
        return plain.isEmpty(provider, value);
    }

    @SuppressWarnings("unchecked") // BoundSerializer has set it.
    private static Object ordered(Object value, SerializerProvider provider) {
        return ((UnaryOperator<Object>) provider.getAttribute(OrderedContainers.class)).apply(value);
    }
}
