package io.akkord.table.format;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One thing that is said about how to read.
 *
 * @param name as in SQL, such as {@code decimal_separator}
 * @param values one, but for lists; of a map, keys and values in turn
 */
public record Option(String name, List<String> values) {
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

    @Override
    public String toString() {
        return name + " = " + String.join(", ", values);
    }
}
