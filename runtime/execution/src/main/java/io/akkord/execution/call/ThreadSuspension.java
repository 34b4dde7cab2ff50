package io.akkord.execution.call;

import io.akkord.execution.parking.Coroutine;
import io.akkord.execution.parking.ParkedBodies;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lets a body keep its thread at its first wait, while the slot gets another one. If too many bodies have done so, it is
 * unwound instead and replayed later, as functions in Bazel's Skyframe are.
 */
public final class ThreadSuspension implements Suspension {
    private final ParkedBodies parked;
    private final Predicate<SuspendedException> leaveSlot;
    private volatile @Nullable Coroutine coroutine;

    /** {@code leaveSlot} ends the slot's run and leaves its thread to the body, or returns false if it cannot. */
    public ThreadSuspension(ParkedBodies parked, Predicate<SuspendedException> leaveSlot) {
        this.parked = parked;
        this.leaveSlot = leaveSlot;
    }

    @Override
    public Optional<Exception> await(SuspendedException wait, boolean mayReplay) {
        if (keepsStack()) {
            own().handBack(null, wait);
        } else if (!keepThread(wait, mayReplay)) {
            return Optional.of(wait);
        }
        return own().park() ? Optional.empty() : Suspension.abandoned();
    }

    private boolean keepThread(SuspendedException wait, boolean mayReplay) {
        Coroutine own = parked.admit(!mayReplay);
        coroutine = own;
        if (own != null && !leaveSlot.test(wait)) {
            coroutine = null;
            parked.ended(own);
        }
        return keepsStack();
    }

    private Coroutine own() {
        return Objects.requireNonNull(coroutine);
    }

    @Override
    public boolean keepsStack() {
        return coroutine != null;
    }

    public Thread thread() {
        return own().thread();
    }

    /** Lets the body run to its end or its next wait, and returns or throws its outcome in the calling slot. */
    public @Nullable Object resume() throws Throwable {
        return own().resume();
    }

    @Override
    public void abandon() {
        Coroutine own = coroutine;
        if (own != null) {
            own.abandon();
        }
    }

    @Override
    public void ended(@Nullable Object value, @Nullable Throwable failure) {
        if (keepsStack()) {
            parked.ended(own());
            own().end();
            own().handBack(value, failure);
            throw new CancellationException("the thread no longer belongs to a slot");
        }
    }
}
