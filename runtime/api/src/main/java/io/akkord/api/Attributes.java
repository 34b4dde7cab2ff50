package io.akkord.api;

import io.akkord.api.internal.UnicodeText;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Holds facts about a graph that programs can read without parsing a message. Each attribute is stored as text under its
 * name, so a release that does not know an attribute still keeps it and passes it on. Instances are immutable.
 *
 * @param values the text of each attribute, ordered by name
 */
public record Attributes(Map<String, String> values) {

    /** Contains no attribute. */
    public static final Attributes NONE = new Attributes(Map.of());

    /**
     * Names an attribute and gives it a type. The name and the text form of a released attribute never change.
     *
     * @param name the name under which the attribute is stored
     * @param parser restores a value from the result of its {@code toString} method
     * @param <T> the type of the attribute's value
     */
    public record Key<T>(String name, Function<String, T> parser) {}

    /** Copies the given values. */
    public Attributes {
        values = values.isEmpty() ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(values));
    }

    /** Returns the value of an attribute, or empty if it is not set. */
    public <T> Optional<T> get(Key<T> key) {
        return Optional.ofNullable(values.get(key.name())).map(key.parser());
    }

    /** Returns a copy in which an attribute has the given value. */
    public <T> Attributes with(Key<T> key, T value) {
        Map<String, String> changed = new TreeMap<>(values);
        changed.put(key.name(), UnicodeText.replaceLoneSurrogates(value.toString()));
        return new Attributes(changed);
    }

    /** Returns a copy in which an attribute is not set. */
    public Attributes without(Key<?> key) {
        Map<String, String> changed = new TreeMap<>(values);
        changed.remove(key.name());
        return new Attributes(changed);
    }
}
