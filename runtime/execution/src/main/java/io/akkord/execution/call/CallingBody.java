package io.akkord.execution.call;

import io.akkord.api.AkkordException;
import io.akkord.api.Session;
import io.akkord.core.graph.CallId;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.worker.state.BodyWait;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.value.ValueCodec;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One try of a body that has asked for its session, on a worker. At its first wait it keeps the thread that it runs in, and the slot
 * gets another one. Where too many have done so a pure body is unwound instead, and begins again with the answers that it has had, as
 * functions in Bazel's Skyframe do.
 *
 * <p>One thread at a time: a slot's, or the body's own while a slot waits for that.
 */
public final class CallingBody implements BodyWait.Suspended {

    private final TaskRow row;
    private final ValueCodec codec;
    private final ParkedBodies parked;
    private final Supplier<Session> outer;
    /** Each gives a value of its own, or throws. */
    private final Map<CallId, Supplier<@Nullable Object>> answers = new HashMap<>();

    private volatile @Nullable Coroutine coroutine;
    private @Nullable BodySession session;
    private int answersTaken;
    /** What the body ends with, whatever it does; null as long as it is not unwound. */
    private @Nullable Exception unwound;

    public CallingBody(TaskRow row, ValueCodec codec, ParkedBodies parked, Supplier<Session> outer) {
        this.row = row;
        this.codec = codec;
        this.parked = parked;
        this.outer = outer;
    }

    /**
     * The session of the body that runs in this thread.
     *
     * @param leaveSlot ends the slot's run with this and leaves the thread to the body; false if that cannot be
     */
    public Session session(Predicate<SuspendedException> leaveSlot) {
        if (session == null) {
            session = new BodySession(row.task(), codec, (call, tasks) -> answer(call, tasks, leaveSlot), outer);
        }
        return session;
    }

    private @Nullable Object answer(CallId call, byte[] tasks, Predicate<SuspendedException> leaveSlot) {
        if (unwound != null) {
            throw new Unwinding();
        }
        if (!answers.containsKey(call)) {
            await(new SuspendedException(new ToSupervisor.Called(call, row.attempt(), tasks), this), leaveSlot);
        }
        answersTaken++;
        // With a thread of its own it never begins again.
        return Objects.requireNonNull(coroutine == null ? answers.get(call) : answers.remove(call))
                .get();
    }

    private void await(SuspendedException wait, Predicate<SuspendedException> leaveSlot) {
        Coroutine own = coroutine;
        if (own == null) {
            own = keepThread(wait, leaveSlot);
        } else {
            own.handBack(null, wait);
        }
        if (!own.park()) {
            throw unwind(new CancellationException("the task is not wanted any more"));
        }
    }

    private Coroutine keepThread(SuspendedException wait, Predicate<SuspendedException> leaveSlot) {
        // One that asks for something else each time would begin again for ever.
        boolean impure = row.isImpure() || answersTaken < answers.size();
        Coroutine own = parked.admit(impure);
        if (own == null) {
            throw unwind(impure ? tooMany() : wait);
        }
        coroutine = own;
        if (!leaveSlot.test(wait)) {
            coroutine = null;
            parked.ended(own);
            throw unwind(impure ? tooMany() : wait);
        }
        return own;
    }

    private static AkkordException tooMany() {
        return new AkkordException(
                "the worker has no thread left for a task that waits, and this one cannot begin again later, as it"
                        + " is not pure; return the tasks by flatMap instead of waiting for them, or raise akkord.worker.waiting-limit");
    }

    private Unwinding unwind(Exception end) {
        unwound = end;
        return new Unwinding();
    }

    /** What its last call gives: a value for the body to keep, or an exception that is thrown. */
    public void answered(CallId call, Supplier<@Nullable Object> answer) {
        answers.put(call, answer);
    }

    /** The thread in which it waits to be {@linkplain #resume resumed}; null if it has to begin again. */
    public @Nullable Thread thread() {
        Coroutine own = coroutine;
        return own == null ? null : own.thread();
    }

    /** In a slot: goes on to its end or its next wait, and gives or throws as {@link #ended} does. */
    public @Nullable Object resume() throws Throwable {
        return Objects.requireNonNull(coroutine).resume();
    }

    /**
     * The user's function has returned or thrown, in this thread: gives the task's result, or throws its failure.
     *
     * @throws SuspendedException if it is to begin again later
     * @throws CancellationException if this thread is no slot any more; the one that has resumed the body gets its outcome
     */
    public @Nullable Object ended(@Nullable Object value, @Nullable Throwable thrown) throws Throwable {
        Throwable failure = unwound == null ? thrown : unwound;
        if (session != null) {
            session.end();
            failure = failure == null ? null : session.failure(failure);
        }
        session = null;
        unwound = null;
        answersTaken = 0;
        Coroutine own = coroutine;
        if (own != null) {
            parked.ended(own);
            own.handBack(value, failure);
            throw new CancellationException("the thread is no slot any more");
        }
        if (failure != null) {
            throw failure;
        }
        return value;
    }

    @Override
    public void abandon() {
        Coroutine own = coroutine;
        if (own != null) {
            own.abandon();
        }
    }
}
