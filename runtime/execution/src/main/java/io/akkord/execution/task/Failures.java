package io.akkord.execution.task;

import io.akkord.api.RemoteException;
import io.akkord.api.internal.Redaction;
import io.akkord.core.graph.Conventions;
import io.akkord.core.message.Failure;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.value.ValueCodec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Exceptions as they travel, and back. */
public final class Failures {

    private static final int MOST_CAUSES = 50;

    private Failures() {}

    /** As {@link #of(Throwable, ValueCodec)}, without fields; for exceptions that the runtime makes itself. */
    public static Failure of(Throwable thrown) {
        return write(thrown, null);
    }

    /**
     * The exception with its causes as text of at most 64 KiB. Cycles of causes end where they close; messages that are
     * too long are cut, and credentials are masked; frames of the runtime below the user's code are left out. Never throws, whatever the exception's
     * own methods do.
     *
     * @param codec that of the graph; it encodes the fields
     */
    public static Failure of(Throwable thrown, ValueCodec codec) {
        return write(thrown, codec);
    }

    private static Failure write(Throwable thrown, @Nullable ValueCodec codec) {
        try {
            return new FailureText(codec).write(thrown);
        } catch (Throwable e) {
            return Failure.of(
                    thrown.getClass().getName(),
                    "(the exception could not be read: " + e.getClass().getName() + ")");
        }
    }

    /**
     * The exception again, with its type and fields if the codec has and allows their classes, else a {@link RemoteException} that
     * names it. Message, stack trace and causes are those it had.
     */
    public static Throwable toThrowable(Failure failure, ValueCodec codec) {
        return toThrowable(failure, codec, MOST_CAUSES);
    }

    /** As {@link #toThrowable(Failure, ValueCodec)}, with an empty allow-list. */
    public static Throwable toThrowable(Failure failure, ClassLoader loader) {
        return toThrowable(failure, new ValueCodec(AllowList.of(List.of()), loader));
    }

    /** What a caller would get if a worker had thrown this: the exception itself, unless it or a cause cannot travel as it is. */
    public static Throwable asFromWorker(Throwable thrown, ValueCodec codec) {
        Failure failure = of(thrown, codec.forGraph(Conventions.DEFAULT));
        Throwable made = toThrowable(failure, codec);
        return hasAllTypes(made, failure) && !hasCredentials(thrown) ? thrown : made;
    }

    @SuppressWarnings("ReferenceEquality") // An exception without secrets is returned as the same instance.
    private static boolean hasCredentials(Throwable thrown) {
        try {
            return Redaction.exception(thrown, Redaction::credentials) != thrown;
        } catch (RuntimeException | StackOverflowError unreadable) {
            return false;
        }
    }

    private static boolean hasAllTypes(@Nullable Throwable made, Failure failure) {
        return made != null
                && made.getClass().getName().equals(failure.type())
                && failure.causes().stream().allMatch(cause -> hasAllTypes(made.getCause(), cause));
    }

    private static Throwable toThrowable(Failure failure, ValueCodec codec, int causesLeft) {
        List<Failure> causes = failure.causes();
        Throwable cause =
                causes.isEmpty() || causesLeft == 0 ? null : toThrowable(causes.getFirst(), codec, causesLeft - 1);
        Throwable made = ThrowableMaker.make(failure, cause, codec);
        made.setStackTrace(failure.frames().stream().map(FailureText::frame).toArray(StackTraceElement[]::new));
        return made;
    }

    /** As {@link #toThrowable(Failure, ClassLoader)} with the context class loader of this thread. */
    public static Throwable toThrowable(Failure failure) {
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        return toThrowable(failure, context == null ? Failures.class.getClassLoader() : context);
    }
}
