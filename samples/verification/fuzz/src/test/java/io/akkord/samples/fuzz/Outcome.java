package io.akkord.samples.fuzz;

import java.nio.BufferUnderflowException;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** What a parser has made of an input: a value, which may be null, or a clear error. */
public record Outcome<T>(boolean isAccepted, T value) {

    /** These show that a check is missing, also if they are wrapped in the documented exception. */
    private static final List<Class<?>> ACCIDENTS = List.of(
            NullPointerException.class,
            IndexOutOfBoundsException.class,
            NegativeArraySizeException.class,
            ClassCastException.class,
            ArrayStoreException.class,
            BufferUnderflowException.class,
            NoSuchElementException.class,
            Error.class);

    /** Runs a parser, and throws what it throws unless that is one of its documented exceptions and names the cause. */
    public static <T> Outcome<T> of(Callable<T> parser, Class<?>... documented) throws Exception {
        try {
            return new Outcome<>(true, parser.call());
        } catch (Exception refusal) {
            if (Stream.of(documented).noneMatch(type -> type.isInstance(refusal))) {
                throw refusal;
            }
            requireClear(refusal);
            return new Outcome<>(false, null);
        }
    }

    private static void requireClear(Exception refusal) {
        String message = refusal.getMessage();
        if (message == null || message.isBlank()) {
            throw new AssertionError("the error has no message", refusal);
        }
        for (Throwable cause = refusal.getCause(); cause != null; cause = cause.getCause()) {
            if (cause.getMessage() == null
                    && (message.endsWith(": null")
                            || message.endsWith(cause.getClass().getName()))) {
                throw new AssertionError("the error names no cause", refusal);
            }
            if (isAccident(cause) && repeats(message, cause)) {
                throw new AssertionError("the error only repeats an accident of the parser", refusal);
            }
        }
    }

    private static boolean isAccident(Throwable cause) {
        return ACCIDENTS.stream().anyMatch(type -> type.isInstance(cause));
    }

    private static boolean repeats(String message, Throwable cause) {
        return message.contains(cause.getClass().getSimpleName())
                || (cause.getMessage() != null && message.contains(cause.getMessage()));
    }
}
