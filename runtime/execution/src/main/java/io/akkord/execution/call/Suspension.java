package io.akkord.execution.call;

import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** How one execution of a body gives up its slot while it waits for a call. */
public interface Suspension {
    /**
     * Waits in the body's thread until the call is answered and the body has a slot again.
     *
     * @param mayReplay whether a replay is harmless, because the body is pure and has repeated all of its earlier calls. Other
     * bodies are unwound only as a last resort.
     * @return the exception with which the body must unwind instead; that is {@code wait} if it is to be replayed
     */
    Optional<Exception> await(SuspendedException wait, boolean mayReplay);

    /** Returns whether the body will never be unwound for a replay. */
    boolean keepsStack();

    /** Ends the wait, because no slot will continue the body. Any thread may call it. */
    void abandon();

    /** Called in the body's thread when it has returned or thrown. */
    default void ended(@Nullable Object value, @Nullable Throwable failure) {}

    static Optional<Exception> abandoned() {
        return Optional.of(new CancellationException("the task is no longer needed"));
    }
}
