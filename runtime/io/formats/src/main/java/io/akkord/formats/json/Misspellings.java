package io.akkord.formats.json;

import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.impl.PropertyValueBuffer;
import io.akkord.api.internal.UnicodeText;
import io.akkord.formats.name.NameMatching;
import java.time.Duration;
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
 * Warns if an optional component stays empty while a field of a similar name is ignored. This is no error, because the two may be
 * unrelated. Safe for use by several threads.
 */
final class Misspellings {
    private static final System.Logger LOG = System.getLogger(Misspellings.class.getName());
    private static final Set<Class<?>> OPTIONAL =
            Set.of(Optional.class, OptionalInt.class, OptionalLong.class, OptionalDouble.class);

    /** A later job in the same process is warned again. */
    private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(10);

    private static final int MAX_SHOWN_CHARS = 100;

    /** An ignored field, and an optional component that it resembles. */
    record Suspect(String field, SettableBeanProperty component) {}

    private final Map<String, List<Suspect>> suspectsByField = new ConcurrentHashMap<>();
    private final Map<String, Long> warnedNanos = new ConcurrentHashMap<>();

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

    void warnOfEmpty(List<Suspect> suspects, PropertyValueBuffer values, Class<?> type) {
        for (Suspect suspect : suspects) {
            String name = suspect.component.getName();
            if (!values.hasParameter(suspect.component) && isDue(name)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "The component " + name + " of " + type.getName() + " stays empty, while the field "
                                + UnicodeText.abbreviate(suspect.field.replaceAll("\\p{Cc}", " "), MAX_SHOWN_CHARS, "…")
                                + " is ignored; rename the component, or list the field in @JsonIgnoreProperties");
            }
        }
    }

    private boolean isDue(String component) {
        long now = System.nanoTime();
        Long last = warnedNanos.putIfAbsent(component, now);
        return last == null || (now - last > BETWEEN_WARNINGS.toNanos() && warnedNanos.replace(component, last, now));
    }
}
