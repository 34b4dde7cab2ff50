package io.akkord.stream.internal;

import java.util.Optional;

/** Makes the values of {@link Added} components. A default is empty, so that the record keeps the bytes of release 0.3. */
public final class AddedValues {
    private AddedValues() {}

    public static Optional<Boolean> unlessFalse(boolean value) {
        return value ? Optional.of(true) : Optional.empty();
    }

    public static Optional<Long> unlessZero(long value) {
        return value == 0 ? Optional.empty() : Optional.of(value);
    }
}
