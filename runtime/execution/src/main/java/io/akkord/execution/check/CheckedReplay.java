package io.akkord.execution.check;

import io.akkord.api.AkkordException;
import io.akkord.api.EffectToken;
import io.akkord.api.GraphId;
import io.akkord.core.graph.CallId;
import io.akkord.core.graph.ExchangeIndex;
import io.akkord.core.graph.LiteralBlock;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.graph.growth.Growth;
import io.akkord.core.message.Deviation;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.replay.CallText;
import io.akkord.core.supervisor.DryRun;
import io.akkord.core.supervisor.TaskHistory;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.execution.call.BodySession;
import io.akkord.execution.call.Call;
import io.akkord.execution.call.CallHistory;
import io.akkord.execution.call.OwnGraph;
import io.akkord.execution.call.Unwinding;
import io.akkord.execution.check.Obstacle.Reason;
import io.akkord.execution.task.CallFailures;
import io.akkord.execution.task.Failures;
import io.akkord.execution.task.TaskBodies;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.type.UndecodableException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Replays one body until it has repeated its history or has to wait. It passes the calls and questions of the body's {@link BodySession}
 * on to a {@link DryRun}, so neither the matching nor the decision to stop is made here.
 */
final class CheckedReplay implements OwnGraph {

    /** A loop of timers must not keep the check running. */
    private static final int MOST_SKIPPED_TIMERS = 16;

    private final StoredGraph stored;
    private final DryRun supervisor;
    private final GraphView state;
    private final TaskBodies bodies;
    private final ValueCodec codec;
    private final int task;
    private final AbsentCluster cluster = new AbsentCluster(this::needsCluster);
    private @Nullable BodySession session;
    private int attempt;
    private int skippedTimers;
    private boolean isOver;
    private Optional<Obstacle> obstacle = Optional.empty();

    CheckedReplay(StoredGraph stored, DryRun supervisor, TaskBodies bodies, int task) {
        this.stored = stored;
        this.supervisor = supervisor;
        this.state = supervisor.state();
        this.bodies = bodies;
        this.codec = bodies.code().codec();
        this.task = task;
    }

    Optional<Obstacle> run() {
        if (state.graph().options(task).effect()) {
            end(Reason.CANNOT_TELL, "the task is a running step that has made calls, and the check runs no step");
            return obstacle;
        }
        attempt = supervisor.begin(task);
        try {
            session = new BodySession(task, bodies.code(), this, cluster::session);
            session.run(this::replay);
        } catch (Throwable thrown) {
            end(thrown);
        }
        return obstacle;
    }

    private @Nullable Object replay() throws Throwable {
        ExchangeIndex.Reads reads = state.graph().exchanges().reads(task);
        @Nullable Object[] inputs = new Object[reads.tasks().length];
        for (int position = 0; position < inputs.length; position++) {
            inputs[position] = stored.input(reads, position, codec);
        }
        try {
            return bodies.body(state.graph().operationRow(task))
                    .run(state.graph().literalBlock(task), inputs);
        } catch (Throwable thrown) {
            // A body that throws behind the end of its history does so by its own decision.
            isOver |= !session().hasUnrepeatedCalls() && !UndecodableException.dependsOnCode(thrown);
            throw thrown;
        }
    }

    private BodySession session() {
        return Objects.requireNonNull(session);
    }

    @Override
    public CallHistory history(int caller) {
        return TaskHistory.of(state, caller)
                .map(earlier -> new CallHistory(caller, attempt, earlier.calls(), earlier.check(), codec))
                .orElseThrow();
    }

    @Override
    public void check(ToSupervisor.Diverged report) {
        tell(report, report.question());
        supervisor.divergenceOf(task).ifPresent(why -> {
            throw end(report.how().isThrown() ? Reason.THROWS : Reason.DIVERGES, why);
        });
    }

    @Override
    public void submit(Call call) {
        tell(new ToSupervisor.Submitted(message(call)), call.id());
    }

    @Override
    public @Nullable Object answer(Call call, Duration limit) {
        if (limit.compareTo(Duration.ZERO) <= 0) {
            tell(new ToSupervisor.Withdrawn(message(call)), call.id());
        }
        return answer(call);
    }

    @Override
    public @Nullable Object answer(Call call) {
        ToWorker.Answer answer = tell(message(call), call.id()).orElse(null);
        if (answer == null) {
            return lookAhead(call);
        }
        Object value = answer.failure().isPresent() ? null : decode(answer.result());
        if (!session().hasUnrepeatedCalls()) {
            throw pass();
        }
        if (answer.failure().isPresent()) {
            throw CallFailures.exception(answer.failure().get(), codec);
        }
        return value;
    }

    /** The body must not catch this failure, as it could not in a worker. */
    private @Nullable Object decode(int result) {
        try {
            return codec.decode(stored.result(result));
        } catch (AkkordException unusable) {
            throw end(Obstacle.reasonOf(unusable), "" + unusable.getMessage());
        }
    }

    /** The body would wait here. A real replay notices only after the wait what it has left out, or that a timer was inserted. */
    private Instant lookAhead(Call open) {
        String waiting = "waits at " + CallText.of(Growth.ofCall(open.tasks()));
        if (session().hasJustChangedTimer() || skippedTimers > 0) {
            Optional<Instant> due = dueTime(open);
            if (due.isPresent() && skippedTimers++ < MOST_SKIPPED_TIMERS) {
                requireDeclared(waiting);
                return due.get();
            }
        }
        session().requireMayGoOn(waiting, Deviation.COMPUTES);
        try {
            session().requireMayGoOn(waiting, Deviation.ACTS);
        } catch (Unwinding dependsOnAnswer) {
            obstacle = Optional.of(stored.obstacle(
                    task,
                    Reason.CANNOT_TELL,
                    "the replay " + waiting + " before it has come to the point where the workflow was waiting, and"
                            + " the check runs no task; guard the new call with a patch mark"));
        }
        throw pass();
    }

    private Optional<Instant> dueTime(Call open) {
        int call = state.calls().find(open.id());
        int[] tasks =
                call == CallTable.NONE ? new int[0] : state.calls().tasks(call).toArray();
        boolean isPlainTimer = tasks.length == 1
                && state.waits().awaits(tasks[0])
                && !state.waits().awaitsSignal(tasks[0])
                && LiteralBlock.decode(state.graph().literalBlock(tasks[0])).size() == 1;
        return isPlainTimer ? state.waits().dueMillis(tasks[0]).map(Instant::ofEpochMilli) : Optional.empty();
    }

    /** Only a declared workflow promises to change nothing by itself, so no other method may run ahead of its time. */
    private void requireDeclared(String waiting) {
        if (!state.graph().operation(task).isWorkflow()) {
            throw end(
                    Reason.CANNOT_TELL,
                    "the replay " + waiting + " with another length, which is safe if the delay was changed, but not"
                            + " if a timer was inserted; guard the change with a patch mark");
        }
    }

    private Optional<ToWorker.Answer> tell(ToSupervisor message, CallId call) {
        if (isOver) {
            throw new Unwinding();
        }
        return supervisor.tell(message, call);
    }

    private ToSupervisor.Called message(Call call) {
        return new ToSupervisor.Called(call.id(), attempt, call.tasks());
    }

    private Unwinding needsCluster(String method) {
        return session().hasUnrepeatedCalls()
                ? end(Reason.CANNOT_TELL, "the workflow calls " + method + ", which only a running cluster can answer")
                : pass();
    }

    private void end(Throwable thrown) {
        if (UndecodableException.dependsOnCode(thrown) || thrown instanceof StoredGraph.UnreadableException) {
            end(Obstacle.reasonOf(thrown), "" + thrown.getMessage());
        } else {
            end(Reason.THROWS, "the replay throws " + Failures.of(thrown).summary() + " before the end of its history");
        }
    }

    /** The first verdict counts, whatever the body does while it is unwound. */
    private Unwinding end(Reason reason, String message) {
        if (!isOver) {
            boolean mayBeMisled =
                    cluster.hasRefusedQuestion() && (reason == Reason.THROWS || reason == Reason.DIVERGES);
            obstacle = Optional.of(
                    mayBeMisled
                            ? stored.obstacle(
                                    task,
                                    Reason.CANNOT_TELL,
                                    "the workflow asks what only a running cluster can answer, and then " + message)
                            : stored.obstacle(task, reason, message));
        }
        return pass();
    }

    private Unwinding pass() {
        isOver = true;
        return new Unwinding();
    }

    @Override
    public GraphId id() {
        return stored.id();
    }

    @Override
    public EffectToken token(int of) {
        return state.timeline().marks().token(stored.id().value(), state.life(), of);
    }

    @Override
    public void expose(String name, byte[] value) {}
}
