package io.akkord.simulation.workflow;

import io.akkord.core.graph.CallId;
import io.akkord.core.message.CallFailure;
import io.akkord.core.message.Deviation;
import io.akkord.core.message.Failure;
import io.akkord.core.message.FailureTypes;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.worker.state.BodyWait;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.simulation.engine.SimRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One try of a workflow's method, which does what {@code Session.current()} does on a worker. If a call throws, the method computes its
 * compensation and then throws too. If it is told that it was cancelled, it cancels its children before that.
 */
final class SimMethod implements BodyWait.Suspended {
    private final TaskRow row;
    private final Programs.Script script;
    private final SimReplay replay;
    private final MethodRules rules;
    private final SimRandom dice;
    private final Deque<Statement> left;
    private final List<String> children = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final Map<String, Long> drawn = new HashMap<>();

    /** The call of the first statement that is left; null if the method waits for the permission to diverge. */
    private @Nullable CallId awaited;

    private @Nullable Failure thrown;
    private int done;

    SimMethod(Workflow tasks, TaskRow row, boolean upgraded, MethodRules rules, SimRandom dice) {
        this.row = row;
        this.script = tasks.script(row.task());
        this.replay = new SimReplay(tasks, row);
        this.rules = rules;
        this.dice = dice;
        this.left = new ArrayDeque<>(upgraded ? script.after() : script.before());
    }

    /** Takes the answer to what it has waited for. */
    void answered(ToWorker.Answer answer, long wallMillis) {
        CallId call = awaited;
        awaited = null;
        if (call == null) {
            return;
        }
        rules.answered(row, answer, thrown != null && FailureTypes.isCancellation(thrown));
        Statement statement = left.remove();
        Failure failure = answer.failure().map(CallFailure::cause).orElse(null);
        if (failure != null && (statement.form() == Statement.Form.UNCAUGHT || FailureTypes.isCancellation(failure))) {
            compensate(failure);
            return;
        }
        if (failure == null && statement.form().isAction()) {
            boolean isLeftOut = replay.hasCarriedOut(call);
            rules.acts(statement, call, isLeftOut, wallMillis);
            if (!isLeftOut && call.attempt() != row.attempt()) {
                notes.add(SimReplay.noteOf(call));
            }
        }
        if (statement.form() == Statement.Form.SUBMIT) {
            children.add(statement.path());
        }
        done++;
    }

    private void compensate(Failure failure) {
        left.clear();
        if (FailureTypes.isCancellation(failure)) {
            children.forEach(child -> left.add(Statement.action(Statement.Form.CANCEL, child)));
            children.clear();
        }
        left.addAll(script.compensation());
        thrown = failure;
    }

    /** Goes on up to its next wait, or to its end. */
    Ending proceed(Consumer<ToSupervisor> tell) {
        if (thrown == null && !replay.isBehind()) {
            tell.accept(rules.exposes(row, done));
        }
        Statement next = left.peek();
        if (next != null) {
            return call(next, tell);
        }
        return replay.end(thrown == null ? Deviation.RETURNS : Deviation.THROWS)
                .map(this::asking)
                .orElseGet(this::end);
    }

    /** The first try of a method with a retry policy fails at its end. */
    private Ending end() {
        if (thrown != null) {
            return Ending.failing(thrown, !FailureTypes.isCancellation(thrown));
        }
        if (row.options().retry().maxTries() > 1 && row.failures() == 0) {
            return Ending.failing(Failure.of(IllegalStateException.class.getName(), "the first try fails"), true);
        }
        rules.returns(row, done);
        return Ending.RETURNS;
    }

    private Ending call(Statement statement, Consumer<ToSupervisor> tell) {
        String path = statement.path();
        boolean draws = statement.form() == Statement.Form.DRAWN;
        long value = draws
                ? replay.drawn(path)
                        .orElseGet(() -> drawn.computeIfAbsent(path, any -> (long) dice.between(2, 1 << 30)))
                : 0;
        ToSupervisor message = replay.call(statement.call().apply(value));
        if (message instanceof ToSupervisor.Diverged report) {
            return asking(report);
        }
        ToSupervisor.Called called = (ToSupervisor.Called) message;
        if (drawn.remove(path) != null) {
            tell.accept(replay.submit(Steps.drawn(path, value)));
        }
        if (called.call().attempt() == row.attempt()) {
            notes.forEach(note -> tell.accept(replay.submit(Steps.drawn(note, 1))));
            notes.clear();
        }
        if (statement.form() == Statement.Form.LIMITED) {
            long millis =
                    dice.nanos(dice.oneOf(SimRandom.MICRO, 20 * SimRandom.MILLI, SimRandom.SECOND)) / SimRandom.MILLI;
            tell.accept(millis == 0 ? new ToSupervisor.Withdrawn(called) : new ToSupervisor.Limited(called, millis));
        }
        awaited = called.call();
        return Ending.waiting(new BodyWait(called.call(), called, this, 0));
    }

    private Ending asking(ToSupervisor.Diverged report) {
        rules.diverges(report);
        return Ending.waiting(new BodyWait(report.question(), report, this, 0));
    }

    /** It has no thread. */
    @Override
    public void abandon() {}
}
