package io.akkord.actors.serialization;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.akkord.api.internal.Added;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Leaves the optional {@link Added} components of messages out while they are empty, so that older releases read and write the same bytes. */
final class AddedComponents extends SimpleModule {
    private static final long serialVersionUID = 1L;

    AddedComponents() {
        super("akkord-added-components");
    }

    @Override
    public void setupModule(SetupContext context) {
        context.insertAnnotationIntrospector(new NopAnnotationIntrospector() {
            @Override
            public JsonInclude.Value findPropertyInclusion(Annotated property) {
                return property instanceof AnnotatedMember member
                                && namesIn(member.getDeclaringClass()).contains(member.getName())
                        ? JsonInclude.Value.empty().withValueInclusion(JsonInclude.Include.NON_ABSENT)
                        : JsonInclude.Value.empty();
            }
        });
        context.addBeanDeserializerModifier(new BeanDeserializerModifier() {
            @Override
            public JsonDeserializer<?> modifyDeserializer(
                    DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> strict) {
                List<String> added = namesIn(bean.getBeanClass());
                return added.isEmpty() ? strict : new Completing(strict, added);
            }
        });
    }

    private static List<String> namesIn(Class<?> type) {
        return type.isRecord()
                ? Arrays.stream(type.getRecordComponents())
                        .filter(each -> each.isAnnotationPresent(Added.class) && each.getType() == Optional.class)
                        .map(RecordComponent::getName)
                        .toList()
                : List.of();
    }

    /** Supplies the components that were left out. Any other missing component is still an error. */
    private static final class Completing extends DelegatingDeserializer {
        private final List<String> added;

        Completing(JsonDeserializer<?> strict, List<String> added) {
            super(strict);
            this.added = added;
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> strict) {
            return new Completing(strict, added);
        }

        @Override
        public Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
            JsonNode tree = context.readTree(in);
            if (tree instanceof ObjectNode components) {
                added.stream().filter(name -> !components.has(name)).forEach(components::putNull);
            }
            try (JsonParser completed = tree.traverse(in.getCodec())) {
                completed.nextToken();
                return super.deserialize(completed, context);
            }
        }
    }
}
