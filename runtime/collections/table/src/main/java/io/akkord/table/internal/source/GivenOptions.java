package io.akkord.table.internal.source;

import io.akkord.table.format.Option;
import io.akkord.table.schema.TableException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Reads options by their names, and refuses those for which nobody has asked. For one thread. */
public final class GivenOptions {
    private final Map<String, Option> all = new TreeMap<>();
    private final Map<String, Option> left = new TreeMap<>();
    private final Set<String> known = new TreeSet<>();

    private GivenOptions() {}

    /** For options that were checked before. */
    public static GivenOptions of(List<Option> given) {
        GivenOptions options = new GivenOptions();
        given.forEach(option -> options.all.put(option.name(), option));
        options.left.putAll(options.all);
        return options;
    }

    /** Returns them in the order of their names, for a worker that reads them again. */
    public List<Option> all() {
        return List.copyOf(all.values());
    }

    public static GivenOptions none() {
        return new GivenOptions();
    }

    /** What a reader makes of options, all of which it must know. */
    public static <T> T read(List<Option> given, Function<GivenOptions, T> reader) {
        GivenOptions options = of(given);
        T settings = reader.apply(options);
        if (!options.left.isEmpty()) {
            throw new TableException("There is no option %s here; there are: %s"
                    .formatted(String.join(" or ", options.left.keySet()), String.join(", ", options.known)));
        }
        return settings;
    }

    /** Fails if an option is given that DuckDB has and Akkord does not. */
    public void refuse(String name, String reason) {
        if (all.containsKey(name)) {
            throw new TableException("The option " + name + " is not supported: " + reason);
        }
    }

    public List<String> list(String name) {
        known.add(name);
        left.remove(name);
        Option option = all.get(name);
        return option == null ? List.of() : option.values();
    }

    /** @param form a regular expression, which {@code expected} puts into words */
    public Optional<String> text(String name, String form, String expected) {
        List<String> values = list(name);
        if (values.size() > 1 || !values.stream().allMatch(value -> value.matches(form))) {
            throw wrong(name, String.join(", ", values), expected);
        }
        return values.stream().findFirst();
    }

    public Optional<String> text(String name) {
        return text(name, ".+", "a single string");
    }

    public Optional<Boolean> flag(String name) {
        return text(name, "(?i)true|false|0|1", "true or false")
                .map(flag -> flag.equals("1") || Boolean.parseBoolean(flag));
    }

    public Optional<Integer> count(String name) {
        return text(name, "\\d{1,9}", "a number from 0 to 999999999").map(Integer::valueOf);
    }

    /** As {@link #refuse}, but accepts the values that match a regular expression, which ask for what is done anyway. */
    public void refuseUnless(String name, String harmless, String reason) {
        left.remove(name);
        Option option = all.get(name);
        if (option != null && !String.join(",", option.values()).matches("(?i)" + harmless)) {
            throw new TableException("The option " + option + " is not supported: " + reason);
        }
    }

    public static TableException wrong(String name, String value, String expected) {
        return new TableException("The option %s is '%s', and must be %s".formatted(name, value, expected));
    }
}
