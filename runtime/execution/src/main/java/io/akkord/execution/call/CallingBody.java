package io.akkord.execution.call;

import io.akkord.api.EffectToken;
import io.akkord.api.GraphId;
import io.akkord.api.Session;
import io.akkord.core.graph.CallId;
import io.akkord.core.graph.LiteralBlock;
import io.akkord.core.message.ReplayCheck;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.worker.state.BodyWait;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.code.GraphCode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One try of a body that has asked for its session. If its {@link Suspension} unwinds it, it begins again with the
 * answers that it has had. One thread at a time may use it.
 */
public final class CallingBody implements BodyWait.Suspended, OwnGraph {

    /** What a body needs of its worker. */
    public interface Worker {
        boolean isClosed();

        /** The session for all that lies outside its graph. */
        Session outerSession(TaskRow row);

        /** Tells the supervisor, and does not wait; from any thread. */
        void tell(TaskRow row, ToSupervisor message);

        default Instant now() {
            return Instant.now();
        }

        default UUID randomUUID() {
            return UUID.randomUUID();
        }
    }

    private final TaskRow row;
    private final GraphCode code;

    private final Worker worker;
    private final boolean isDeclared;
    private final CallHistory history;
    /** Each gives a value of its own, or throws. */
    private final Map<CallId, Supplier<@Nullable Object>> answers = new HashMap<>();

    private final Set<CallId> submitted = new HashSet<>();

    /** The questions of a replay that the supervisor has let pass. */
    private final Set<CallId> passed = new HashSet<>();

    private volatile @Nullable Suspension suspension;
    private boolean keepsStack;

    private @Nullable BodySession session;
    private int answersTaken;
    /** What the body ends with, whatever it does; null as long as it is not unwound. */
    private @Nullable Exception unwound;

    /** @param isDeclared whether it is a declared workflow, which may be replayed at any time */
    public CallingBody(TaskRow row, GraphCode code, Worker worker, boolean isDeclared) {
        this.isDeclared = isDeclared;
        this.row = row;
        this.code = code;

        this.worker = worker;
        this.history = historyOf(row, code);
    }

    @Override
    public long life() {
        return row.life();
    }

    @Override
    public List<byte[]> arguments() {
        return LiteralBlock.decode(row.literals()).stream()
                .map(LiteralBlock.Entry::value)
                .toList();
    }

    private static CallHistory historyOf(TaskRow row, GraphCode code) {
        ToWorker.EarlierTries earlier = row.earlier;
        return new CallHistory(
                row.task(),
                row.attempt(),
                earlier == null ? List.of() : earlier.calls(),
                earlier == null ? ReplayCheck.ONCE : earlier.check(),
                code.codec());
    }

    /**
     * The session of the body that runs in this thread.
     *
     * @param waiting says how it waits, and is asked once for each execution
     */
    public BodySession session(Supplier<Suspension> waiting) {
        if (session == null) {
            suspension = waiting.get();
            session = new BodySession(row.task(), code, this, () -> worker.outerSession(row));
        }
        return session;
    }

    @Override
    public GraphId id() {
        return new GraphId(row.graphId());
    }

    @Override
    public CallHistory history(int task) {
        return history;
    }

    @Override
    public EffectToken token(int task) {
        return row.tokenOf(task);
    }

    @Override
    public boolean isDeclared() {
        return isDeclared;
    }

    @Override
    public boolean survivesExhaustion() {
        return row.survivesExhaustion;
    }

    @Override
    public boolean isEffect() {
        return row.options().effect();
    }

    @Override
    public boolean isUnwanted() {
        return row.isUnwanted;
    }

    /** If the supervisor does not let it pass it cancels the attempt, and the wait ends with that. */
    @Override
    public void check(ToSupervisor.Diverged report) {
        requireNotUnwound();
        if (!passed.contains(report.question()) && !answers.containsKey(report.question())) {
            await(new SuspendedException(report.question(), report, this));
        }
        answers.remove(report.question());
        passed.add(report.question());
    }

    @Override
    public void submit(Call call) {
        requireNotUnwound();
        if (submitted.add(call.id())) {
            worker.tell(row, new ToSupervisor.Submitted(message(call)));
        }
    }

    /** The supervisor decides between the answer and the time, so that all tries are told the same. */
    @Override
    public @Nullable Object answer(Call call, Duration limit) {
        requireNotUnwound();
        if (limit.compareTo(Duration.ZERO) <= 0) {
            // Also if it is answered: a failure leaves other tasks open.
            worker.tell(row, new ToSupervisor.Withdrawn(message(call)));
        } else if (!answers.containsKey(call.id())) {
            long millis = TimeUnit.NANOSECONDS.toMillis(TimeUnit.NANOSECONDS.convert(limit)) + 1;
            worker.tell(row, new ToSupervisor.Limited(message(call), millis));
        }
        return answer(call);
    }

    @Override
    public @Nullable Object answer(Call call) {
        requireNotUnwound();
        if (!answers.containsKey(call.id())) {
            await(new SuspendedException(call.id(), message(call), this));
        }
        answersTaken++;
        // With a thread of its own it never begins again.
        return Objects.requireNonNull(keepsStack ? answers.remove(call.id()) : answers.get(call.id()))
                .get();
    }

    @Override
    public void expose(String name, byte[] value) {
        requireNotUnwound();
        worker.tell(row, new ToSupervisor.Exposed(row.task(), row.attempt(), name, value));
    }

    private ToSupervisor.Called message(Call call) {
        return new ToSupervisor.Called(call.id(), row.attempt(), call.tasks());
    }

    @Override
    public void unwindIfClosed() {
        if (worker.isClosed()) {
            unwound = Suspension.abandoned().orElseThrow();
        }
        requireNotUnwound();
    }

    private void requireNotUnwound() {
        if (unwound != null) {
            throw new Unwinding();
        }
    }

    private void await(SuspendedException wait) {
        // A body that asks for something else each time might be replayed for ever.
        boolean mayReplay = (isDeclared || !row.isImpure()) && answersTaken >= answers.size();
        boolean isWorkflow = !isEffect()
                && (row.isImpure()
                        || Objects.requireNonNull(session).caller().naming().hasCalledEffects());
        unwound = (isWorkflow
                        ? WorkflowThreads.waiting(() -> suspension().await(wait, mayReplay))
                        : suspension().await(wait, mayReplay))
                .orElse(null);
        requireNotUnwound();
        if (!keepsStack && suspension().keepsStack()) {
            keepsStack = true;
            history.forgetOwnCalls();
        }
    }

    /** Returns how the latest execution of the body waits. */
    public Suspension suspension() {
        return Objects.requireNonNull(suspension);
    }

    @Override
    public Instant now() {
        return worker.now();
    }

    @Override
    public UUID randomUUID() {
        return worker.randomUUID();
    }

    /** What its last call gives: a value for the body to keep, or an exception that is thrown. */
    public void answered(CallId call, Supplier<@Nullable Object> answer) {

        answers.put(call, answer);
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
            session.caller().end();
            failure = failure == null ? null : session.caller().failure(failure);
        }
        session = null;
        unwound = null;
        answersTaken = 0;
        suspension().ended(value, failure);
        if (failure != null) {
            throw failure;
        }
        return value;
    }

    @Override
    public void abandon() {

        suspension().abandon();
    }
}
