package io.akkord.table.format;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Holds a single read option.
 *
 * @param name the option's SQL name, such as {@code decimal_separator}
 * @param values a single value, the elements of a list, or the alternating keys and values of a map
 */
public record Option(String name, List<String> values) {
    /** Creates an option with an immutable copy of the values. */
    public Option {
        values = List.copyOf(values);
    }

    static Option ofMap(String name, Map<String, String> map) {
        return new Option(
                name,
                map.entrySet().stream()
                        .sorted(Map.Entry.comparingByKey())
                        .flatMap(entry -> Stream.of(entry.getKey(), entry.getValue()))
                        .toList());
    }

    /** The options with this one in place of any of its name, in the order of the names. */
    List<Option> among(List<Option> others) {
        return Stream.concat(others.stream().filter(other -> !other.name.equals(name)), Stream.of(this))
                .sorted(Comparator.comparing(Option::name))
                .toList();
    }

    /** Returns the option in the form {@code name = value}. */
    @Override
    public String toString() {
        return name + " = " + String.join(", ", values);
    }
}
