package io.akkord.storage.internal.store;

import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What tells a process where its stores are and who it is there. Nothing of it is in a graph. */
public record Variables(Function<String, @Nullable String> values) {
    /** The environment, and before it the system properties of the same names. */
    public static final Variables OF_PROCESS = new Variables(name -> System.getProperty(name, System.getenv(name)));

    /** The first of them that is set and not blank. */
    public Optional<String> first(String... names) {
        return Arrays.stream(names)
                .flatMap(name -> Optional.ofNullable(values.apply(name)).stream())
                .map(String::strip)
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    public int number(String name, int otherwise) {
        String value = first(name).orElse(Integer.toString(otherwise));
        if (!value.matches("\\d{1,6}")) {
            throw new IllegalArgumentException(name + " is '" + value + "'; set it to a number such as " + otherwise);
        }
        return Integer.parseInt(value);
    }

    /** How long a server may be silent before a request counts as failed. */
    public Duration timeout() {
        return Duration.ofSeconds(Math.max(1, number("AKKORD_STORAGE_TIMEOUT_SECONDS", 30)));
    }
}
