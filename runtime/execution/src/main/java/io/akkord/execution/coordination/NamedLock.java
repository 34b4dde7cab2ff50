package io.akkord.execution.coordination;

import io.akkord.api.Fence;
import io.akkord.api.FencedLock;
import io.akkord.api.LockLostException;
import io.akkord.api.WaitTimeoutException;
import io.akkord.api.internal.TaskLocals;
import io.akkord.core.coordination.Answer;
import io.akkord.core.coordination.ArbiterClient.Ticket;
import io.akkord.core.coordination.Ask;
import io.akkord.core.message.DurationText;
import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/** A lock: a limit of one whose holder is told its token. */
record NamedLock(CoordinationClient client, String name) implements FencedLock {

    private static final ThreadLocal<Set<NamedLock>> HELD = TaskLocals.register(ThreadLocal.withInitial(HashSet::new));

    @Override
    public <T> T call(Duration wait, Function<Fence, T> action) {
        if (HELD.get().contains(this)) {
            throw new IllegalStateException(
                    "this thread holds lock \"" + name + "\" and would wait for itself; pass its fence on instead");
        }
        Ticket ticket = client.answered(Ask.lock(name), wait);
        Answer grant = Objects.requireNonNull(ticket.answer());
        if (!grant.done()) {
            throw new WaitTimeoutException("lock \"" + name + "\" was not free within " + DurationText.of(wait)
                    + ", and nothing was done; increase the timeout");
        }

        Fence fence = new Fence(name, grant.number());
        try {
            HELD.get().add(this);
            if (!client.holds(ticket)) {
                requireHeld(fence);
            }
            T value = action.apply(fence);
            requireHeld(fence);
            return value;
        } finally {
            HELD.get().remove(this);
            client.release(ticket);
        }
    }

    /** Only the arbiter knows: a lease that is not certain here may have lasted, and a grant may be lost under one that is. */
    private void requireHeld(Fence fence) {
        Ask check = Ask.of(Ask.Kind.READ, "").under(fence.token());
        boolean interrupted = Thread.interrupted();
        try {
            if (!Objects.requireNonNull(client.answered(check, Duration.ZERO).answer())
                    .done()) {
                throw new LockLostException(fence);
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
