package io.akkord.formats.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.BeanDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.impl.PropertyValueBuffer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.util.IgnorePropertiesUtil;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import io.akkord.formats.name.NameMatching;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Fills a record from the fields of an object by {@link NameMatching}. A field that is only spelled like a component is put aside
 * until the object ends, because one with the exact name may follow, as {@code id} follows {@code ID}.
 */
final class RecordDeserializer extends BeanDeserializer {

    /** Objects whose field names are data must not fill the heap. */
    static final int MAX_REMEMBERED_NAMES = 4096;

    /** Such a field often stands beside the plain one, and must not take its place in the objects that lack it. */
    private static final Pattern QUALIFIED = Pattern.compile("^[_@$]|[%#]");

    private record Similar(SettableBeanProperty component, String field, TokenBuffer value) {}

    private final Map<String, List<String>> componentsByField = new ConcurrentHashMap<>();
    private final Misspellings misspellings = new Misspellings();

    private RecordDeserializer(BeanDeserializer standard) {
        super(standard);
    }

    static SimpleModule module() {
        return new SimpleModule("names of components").setDeserializerModifier(new BeanDeserializerModifier() {
            @Override
            public JsonDeserializer<?> modifyDeserializer(
                    DeserializationConfig config, BeanDescription type, JsonDeserializer<?> standard) {
                return type.getBeanClass().isRecord() && standard instanceof BeanDeserializer bean
                        ? new RecordDeserializer(bean)
                        : standard;
            }
        });
    }

    @Override
    protected Object _deserializeUsingPropertyBased(JsonParser parser, DeserializationContext context)
            throws IOException {
        if (_anySetter != null || _objectIdReader != null) {
            return super._deserializeUsingPropertyBased(parser, context);
        }
        PropertyValueBuffer values = _propertyBasedCreator.startBuilding(parser, context, null);
        List<Similar> similar = new ArrayList<>();
        List<Misspellings.Suspect> suspects = new ArrayList<>();
        for (; parser.hasToken(JsonToken.FIELD_NAME); parser.nextToken()) {
            String field = parser.currentName();
            parser.nextToken();
            SettableBeanProperty exact = _propertyBasedCreator.findCreatorProperty(field);
            if (exact != null && !isIgnored(field)) {
                values.assignParameter(exact, _deserializeWithErrorWrapping(parser, context, exact));
            } else if (componentsLike(field).isEmpty()) {
                if (!isIgnored(field)) {
                    misspellings
                            .suspects(field, _propertyBasedCreator.properties())
                            .forEach(suspects::add);
                }
                parser.skipChildren();
            } else {
                TokenBuffer value = context.bufferAsCopyOfValue(parser);
                componentsLike(field)
                        .forEach(name -> similar.add(
                                new Similar(_propertyBasedCreator.findCreatorProperty(name), field, value)));
            }
        }
        if (!similar.isEmpty()) {
            assignSimilar(similar, values, context);
        }
        Misspellings.refuseEmpty(suspects, values, context);
        return _propertyBasedCreator.build(context, values);
    }

    private void assignSimilar(List<Similar> similar, PropertyValueBuffer values, DeserializationContext context)
            throws IOException {
        similar.removeIf(each -> values.hasParameter(each.component));
        for (Similar each : similar) {
            String name = each.component.getName();
            if (values.hasParameter(each.component)) {
                throw JsonMappingException.from(
                        context,
                        "%s may be any of the fields %s; give the component the exact name of one"
                                .formatted(
                                        name,
                                        NameMatching.candidates(
                                                name,
                                                similar.stream()
                                                        .map(Similar::field)
                                                        .toList())));
            }
            JsonParser value = new ExactParser(each.value.asParserOnFirstToken());
            values.assignParameter(each.component, _deserializeWithErrorWrapping(value, context, each.component));
        }
    }

    private List<String> componentsLike(String field) {
        List<String> components = componentsByField.get(field);
        if (components == null) {
            components = isIgnored(field) || QUALIFIED.matcher(field).find()
                    ? List.of()
                    : NameMatching.candidates(
                            field,
                            _propertyBasedCreator.properties().stream()
                                    .map(SettableBeanProperty::getName)
                                    .filter(name -> !isIgnored(name))
                                    .distinct()
                                    .toList());
            if (componentsByField.size() < MAX_REMEMBERED_NAMES) {
                componentsByField.put(field, components);
            }
        }
        return components;
    }

    /** Whether an annotation of Jackson says so. */
    private boolean isIgnored(String name) {
        return IgnorePropertiesUtil.shouldIgnore(name, _ignorableProps, _includableProps);
    }
}
