package io.akkord.learn.internal.fitting;

import java.util.Optional;

/**
 * Defines how a learner stores that an option is not set. The option's component then holds the default of release 0.2,
 * so that stored learners keep their bytes and their meaning. If the user sets that very value, a second, optional
 * component holds it too.
 */
public record UnsetOption<T>(T placeholder) {

    /** Returns the second component for a value that the user has set. */
    public Optional<T> explicit(T value) {
        return Optional.of(value).filter(placeholder::equals);
    }

    /** Returns the value that the user has set, if any. */
    public Optional<T> given(T stored, Optional<T> explicit) {
        return stored.equals(placeholder) ? explicit : Optional.of(stored);
    }
}
