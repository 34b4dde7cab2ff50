package io.akkord.formats.json;

import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.impl.PropertyValueBuffer;
import io.akkord.api.internal.UnicodeText;
import io.akkord.formats.name.NameMatching;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Refuses a record if an optional component stays empty while a field of a similar name is ignored. Safe for use by several
 * threads.
 */
final class Misspellings {

    private static final Set<Class<?>> OPTIONAL =
            Set.of(Optional.class, OptionalInt.class, OptionalLong.class, OptionalDouble.class);

    private static final int MAX_SHOWN_CHARS = 100;

    /** An ignored field, and an optional component that it resembles. */
    record Suspect(String field, SettableBeanProperty component) {}

    private final Map<String, List<Suspect>> suspectsByField = new ConcurrentHashMap<>();

    List<Suspect> suspects(String ignored, Collection<SettableBeanProperty> components) {
        List<Suspect> suspects = suspectsByField.get(ignored);
        if (suspects == null) {
            suspects = components.stream()
                    .filter(component -> OPTIONAL.contains(component.getType().getRawClass())
                            && NameMatching.resembles(component.getName(), ignored))
                    .map(component -> new Suspect(ignored, component))
                    .toList();
            if (suspectsByField.size() < RecordDeserializer.MAX_REMEMBERED_NAMES) {
                suspectsByField.put(ignored, suspects);
            }
        }
        return suspects;
    }

    static void refuseEmpty(List<Suspect> suspects, PropertyValueBuffer values, DeserializationContext context)
            throws JsonMappingException {
        for (Suspect suspect : suspects) {
            if (!values.hasParameter(suspect.component)) {
                throw JsonMappingException.from(
                        context,
                        "the component " + suspect.component.getName() + " would stay empty, while the field "
                                + UnicodeText.abbreviate(suspect.field.replaceAll("\\p{Cc}", " "), MAX_SHOWN_CHARS, "…")
                                + " is ignored; rename the component, add one for the field, or list the field in"
                                + " @JsonIgnoreProperties");
            }
        }
    }
}
