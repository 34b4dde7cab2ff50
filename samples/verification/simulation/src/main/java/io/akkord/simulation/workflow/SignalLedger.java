package io.akkord.simulation.workflow;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.api.internal.Awaited;
import io.akkord.core.await.Arrival;
import io.akkord.core.graph.LiteralBlock;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.message.Completions;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.simulation.check.Invariant;
import io.akkord.simulation.check.Value;
import io.akkord.simulation.workflow.Steps.Verb;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Follows each signal from its sender to the code that acts on it. A signal's value is its number, from 1 on. Lists, choices and pure
 * tasks pass it on. It is delivered when it reaches an effect, a handler, a {@code flatMap}, a method, an output or the end of a clean-up.
 */
public final class SignalLedger {
    /** @param fits whether it has the type that the waits want */
    public record Signal(int number, String name, boolean fits) {}

    private final Workflow tasks;
    private final List<Signal> sent = new ArrayList<>();
    private final BitSet recorded = new BitSet();

    /** By completed wait, the signal that it has returned. */
    private final Map<Integer, Integer> results = new HashMap<>();

    /** By delivered signal, its wait. */
    private final Map<Integer, Integer> readers = new HashMap<>();

    /** The signals that a pure operation of a call has received. They stay with a call that gives no value. */
    private final BitSet received = new BitSet();

    /** The results that methods were given ahead of the commit. They are delivered when they are recorded. */
    private final BitSet givenAhead = new BitSet();

    SignalLedger(Workflow tasks) {
        this.tasks = tasks;
    }

    public Signal next(String name, boolean fits) {
        sent.add(new Signal(sent.size() + 1, name, fits));
        return sent.getLast();
    }

    void accept(GraphEvent event) {
        switch (event) {
            case GraphEvent.TypedSignalReceived(var signal, var _) -> {
                int number = (int) Value.number(signal.value().inline());
                require(
                        Invariant.SIGNAL_IS_ONCE,
                        !recorded.get(number),
                        () -> "signal " + number + " is recorded twice");
                recorded.set(number);
            }
            case GraphEvent.TasksCompleted completed -> {
                Completions columns = completed.completions();
                IntStream.range(0, columns.count())
                        .forEach(row -> completed(columns.tasks()[row], columns.digests()[row]));
            }
            case GraphEvent.RetryScheduled _,
                    GraphEvent.TasksDispatched _,
                    GraphEvent.TasksRetracted _,
                    GraphEvent.TaskFailed _,
                    GraphEvent.TimersSet _,
                    GraphEvent.SignalReceived _,
                    GraphEvent.SignalReturned _,
                    GraphEvent.SignalTaken _,
                    GraphEvent.ResultTaken _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfResult _,
                    GraphEvent.OfWorker _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfEnd _,
                    GraphEvent.OfSchedule _,
                    GraphEvent.OfHistory _ -> {}
        }
    }

    /** The digest of a small number is that number. */
    private void completed(int task, int digest) {
        if (tasks.is(task, OperationSpec.Kind.AWAIT) && tasks.awaited(task) instanceof Awaited.Signal && digest != 0) {
            results.put(task, digest);
        } else if (tasks.does(task, Verb.HANDLE) || tasks.is(task, OperationSpec.Kind.GROW)) {
            tasks.vertices().inputs(task).forEach(this::delivered);
        } else if (tasks.does(task, Verb.PASS) && tasks.vertices().calls().of(task) != CallTable.NONE) {
            waitsBehind(task).forEach(wait -> received.set(Objects.requireNonNull(results.get(wait))));
        }
        if (givenAhead.get(task)) {
            delivered(task);
        }
    }

    void givenAhead(int task) {
        givenAhead.set(task);
    }

    /** The methods that ran ahead of the commit have died with their process. */
    public void forgetGivenAhead() {
        givenAhead.clear();
    }

    public void acknowledged(Signal signal) {
        require(
                Invariant.NO_SIGNAL_IS_LOST,
                recorded.get(signal.number()),
                () -> "signal " + signal.number() + " is acknowledged and is not in the journal");
    }

    /** A wait is run with a signal. */
    void arrived(long number, String name) {
        Signal signal = sent.get((int) number - 1);
        require(
                Invariant.SIGNAL_IS_ONCE,
                signal.fits() && signal.name().equals(name),
                () -> signal + " is given to a wait for \"" + name + "\"");
    }

    /** User code has acted on the result of a task. */
    void delivered(int task) {
        waitsBehind(task).forEach(wait -> delivered(Objects.requireNonNull(results.get(wait)), wait));
    }

    private void delivered(int signal, int wait) {
        int first = readers.computeIfAbsent(signal, number -> wait);
        require(
                Invariant.SIGNAL_IS_ONCE,
                first == wait,
                () -> "signal " + signal + " is delivered by the waits " + first + " and " + wait);
    }

    /** The waits whose signals a result holds. */
    private IntStream waitsBehind(int task) {
        return results.containsKey(task)
                ? IntStream.of(task)
                : tasks.vertices().inputs(task).flatMap(this::waitsBehind);
    }

    /** The graph has completed. A signal that an abandoned call holds was given up by the operator, and counts as delivered. */
    void checkEnd(GraphView state) {
        for (int wait = 0; wait < tasks.count(); wait++) {
            if (state.waits().holdsSignal(wait)) {
                int signal = (int) Value.number(
                        Arrival.in(LiteralBlock.decode(state.waits().literals(wait)))
                                .orElseThrow()
                                .given()
                                .inline());
                if (received.get(signal) || isAbandoned(state, wait)) {
                    delivered(signal, wait);
                }
                int holder = wait;
                require(
                        Invariant.NO_SIGNAL_IS_LOST,
                        readers.containsKey(signal),
                        () -> "wait " + holder + " keeps signal " + signal + ", which nobody has read");
            }
        }
        int unread = state.waits().untakenSignals();
        require(
                Invariant.NO_SIGNAL_IS_LOST,
                recorded.cardinality() == readers.size() + unread,
                () -> "of the signals " + recorded + ", " + new TreeSet<>(readers.keySet()) + " are delivered and "
                        + unread + " are shown as unread");
    }

    private static boolean isAbandoned(GraphView state, int task) {
        int call = state.calls().of(task);
        return call != CallTable.NONE
                && (state.marks().isAbandoned(call)
                        || isAbandoned(state, state.calls().id(call).task()));
    }
}
