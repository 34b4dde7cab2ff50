package io.akkord.cluster.console.page;

import io.akkord.api.GraphId;
import io.akkord.api.SettingsException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The parameters of a question. */
record Query(Map<String, String> parameters) {

    static final Query NONE = new Query(Map.of());

    Query with(String name, Object value) {
        Map<String, String> all = new TreeMap<>(parameters);
        all.put(name, value.toString());
        return new Query(all);
    }

    String text(String name) {
        String value = parameters.get(name);
        if (value == null) {
            throw new SettingsException("the parameter " + name + " is missing");
        }
        return value;
    }

    /** Empty if it is missing or has no characters. */
    Optional<String> optional(String name) {
        return Optional.ofNullable(parameters.get(name)).filter(value -> !value.isEmpty());
    }

    GraphId graph() {
        return GraphId.of(text("graph"));
    }

    /** The nearest within the range. */
    long number(String name, long otherwise, long low, long high) {
        try {
            long value = parameters.containsKey(name) ? Long.parseLong(text(name)) : otherwise;
            return Math.max(low, Math.min(high, value));
        } catch (NumberFormatException e) {
            throw new SettingsException("the parameter " + name + " is \"" + text(name) + "\"; give a whole number");
        }
    }

    /** By which a report finds the answer; {@code source.ts} makes the same. */
    String key(String question) {
        return new TreeMap<>(parameters)
                .entrySet().stream()
                        .map(each -> " " + each.getKey() + "=" + each.getValue())
                        .collect(Collectors.joining("", question, ""));
    }
}
