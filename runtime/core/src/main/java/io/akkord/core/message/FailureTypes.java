package io.akkord.core.message;

import io.akkord.api.GraphCancelledException;
import java.util.Objects;
import java.util.stream.Stream;

/** Tells the types of a {@link Failure} without the classes of the program that threw it. */
public final class FailureTypes {

    private FailureTypes() {}

    /** Whether the exception is an instance of the class with this name. */
    public static boolean isA(Failure failure, String type) {
        return failure.type().equals(type)
                || failure.note(Failure.Note.SUPERCLASSES)
                        .map(names -> Stream.of(names.split(" ", -1)))
                        .orElseGet(() -> superclasses(failure.type()))
                        .anyMatch(type::equals);
    }

    /** For a failure without that note. Those that the runtime makes itself name classes that every node has. */
    private static Stream<String> superclasses(String type) {
        if (!type.startsWith("java.") && !type.startsWith("io.akkord.api.")) {
            return Stream.of(Throwable.class.getName());
        }
        try {
            return Stream.<Class<?>>iterate(
                            Class.forName(type, false, Failure.class.getClassLoader()),
                            Objects::nonNull,
                            Class::getSuperclass)
                    .map(Class::getName);
        } catch (ClassNotFoundException unknown) {
            return Stream.of(Throwable.class.getName());
        }
    }

    /** Whether the exception or one of its causes says that its task was cancelled. */
    public static boolean isCancellation(Failure failure) {
        return failure.type().equals(GraphCancelledException.class.getName())
                || failure.causes().stream().anyMatch(FailureTypes::isCancellation);
    }
}
