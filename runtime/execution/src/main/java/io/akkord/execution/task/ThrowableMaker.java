package io.akkord.execution.task;

import io.akkord.api.RemoteException;
import io.akkord.core.message.Failure;
import io.akkord.execution.failure.ExceptionFields;
import io.akkord.execution.value.ValueCodec;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Makes an exception of a {@link Failure}: of its fields if it has them, else through the constructors that exceptions usually have. A
 * failure of an older format has no fields, and gives what it always gave, so that a replay takes the same path.
 */
final class ThrowableMaker {

    private ThrowableMaker() {}

    static Throwable make(Failure failure, @Nullable Throwable cause, ValueCodec codec) {
        Throwable made = readable(original(failure, cause, codec));
        return withCause(made == null ? new RemoteException(failure.type(), failure.message()) : made, cause);
    }

    /** Null instead of one that cannot be shown: whoever prints it would meet what its own methods throw. */
    private static @Nullable Throwable readable(@Nullable Throwable made) {
        try {
            return made == null || (made.toString() + made.getLocalizedMessage() + made.getCause()).isEmpty()
                    ? null
                    : made;
        } catch (RuntimeException | Error e) {
            return null;
        }
    }

    private static @Nullable Throwable original(Failure failure, @Nullable Throwable cause, ValueCodec codec) {
        try {
            Class<?> type = Class.forName(failure.type(), false, codec.loader());
            String message = failure.message().isEmpty() ? null : failure.message();
            if (!Throwable.class.isAssignableFrom(type)) {
                return null;
            }
            String fields = failure.note(Failure.Note.FIELDS).orElse(null);
            // A constructor also sets the transient fields.
            Throwable constructed =
                    fields != null && ExceptionFields.areIn(type) ? null : construct(type, message, cause);
            return fields == null
                            || (constructed != null
                                    && Objects.equals(messageOf(constructed), message)
                                    && hasCause(constructed, cause))
                    ? constructed
                    : ExceptionFields.read(fields, type, message, cause, codec);
        } catch (ReflectiveOperationException | LinkageError e) {
            return null;
        }
    }

    /**
     * By message; else by message and cause; else by nothing. Some constructors make another message of what they are given: one
     * that keeps it comes first, and one that loses it does not count.
     */
    private static @Nullable Throwable construct(Class<?> type, @Nullable String message, @Nullable Throwable cause) {
        List<Constructor<?>> all = List.of(type.getDeclaredConstructors());
        List<Throwable> made = new ArrayList<>();
        for (Constructor<?> each : all) {
            Class<?>[] parameters = each.getParameterTypes();
            if (parameters.length == 1 && (parameters[0] == String.class || parameters[0] == Object.class)) {
                add(made, call(each, message));
            }
        }
        for (Constructor<?> each : all) {
            Class<?>[] parameters = each.getParameterTypes();
            if (parameters.length == 2
                    && parameters[0] == String.class
                    && Throwable.class.isAssignableFrom(parameters[1])
                    && (cause == null || parameters[1].isInstance(cause))) {
                add(made, call(each, message, cause));
            }
        }
        for (Constructor<?> each : all) {
            if (each.getParameterCount() == 0) {
                add(made, call(each));
            }
        }
        return made.stream()
                .filter(each -> Objects.equals(messageOf(each), message))
                .findFirst()
                .or(() -> made.stream()
                        .filter(each -> message == null
                                || String.valueOf(messageOf(each)).contains(message))
                        .findFirst())
                .orElse(null);
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean hasCause(Throwable made, @Nullable Throwable cause) {
        try {
            return withCause(made, cause).getCause() == cause;
        } catch (RuntimeException | Error e) {
            return false;
        }
    }

    private static void add(List<Throwable> all, @Nullable Throwable made) {
        if (made != null) {
            all.add(made);
        }
    }

    private static @Nullable String messageOf(Throwable made) {
        try {
            return made.getMessage();
        } catch (RuntimeException | Error e) {
            return null;
        }
    }

    private static @Nullable Throwable call(Constructor<?> constructor, @Nullable Object... arguments) {
        try {
            return constructor.trySetAccessible() ? (Throwable) constructor.newInstance(arguments) : null;
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            return null;
        }
    }

    private static Throwable withCause(Throwable made, @Nullable Throwable cause) {
        if (cause != null && made.getCause() == null) {
            try {
                made.initCause(cause);
            } catch (IllegalStateException | IllegalArgumentException e) {
                made.addSuppressed(cause);
            }
        }
        return made;
    }
}
