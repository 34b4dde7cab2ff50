package io.akkord.core.supervisor;

import io.akkord.api.internal.Awaited;
import io.akkord.core.await.Given;
import io.akkord.core.await.Waiters;
import io.akkord.core.collection.IntList;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.message.Failure;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Keeps tasks that wait for something outside of their graph from being dispatched, and records what comes for them. Then they run
 * on a worker like all others, with what has come as a literal.
 */
public final class WaitGate implements Gate {

    private final GraphView state;
    private final Recorder recorder;
    private final TaskReports reports;
    private final Waiters waiters;
    private final RetryPauses retries;
    private final List<Deadlines> deadlines = new ArrayList<>();
    private final IntList beginning = new IntList();
    private final BitSet over = new BitSet();
    private final BitSet kept = new BitSet();
    private final IntList opened = new IntList();

    /** Whether any of the rows that were looked at waits: other graphs pay for no look at their tasks. */
    private boolean any;

    private int operationsSeen;
    private int tasksSeen;
    private int nextStored;
    private IntConsumer releases = task -> {};

    public WaitGate(GraphView state, Recorder recorder, TaskReports reports) {
        this.state = state;
        this.recorder = recorder;
        this.reports = reports;
        this.nextStored = state.inheritance().firstStored();
        this.waiters = new Waiters(state.waits(), new Recording());
        this.retries = new RetryPauses(state, recorder, reports);
        deadlines.add(retries);
    }

    public RetryPauses retries() {
        return retries;
    }

    /** These are advanced before the waits, so that a wait whose call is overdue takes no signal. */
    public void watch(Deadlines more) {
        deadlines.add(more);
    }

    /** Tells a listener of each wait that is over, in their order. */
    public void onRelease(IntConsumer listener) {
        releases = listener;
    }

    /** Whether a task is a wait that is over, although it may not have run yet. */
    public boolean isReleased(int task) {
        return guards(task) && isOver(task);
    }

    /** Begins the waits that can, and ends those whose time has come. */
    public void advance(long wallMillis) {
        deadlines.forEach(each -> each.advance(wallMillis));
        lookAtNewTasks();
        if (any) {
            int[] tasks = Arrays.stream(beginning.drain())
                    .filter(this::isToBegin)
                    .sorted()
                    .distinct()
                    .toArray();
            waiters.begin(tasks, wallMillis, state.life());
            waiters.advance(wallMillis);
        }
    }

    private void lookAtNewTasks() {
        for (; operationsSeen < state.graph().operationCount(); operationsSeen++) {
            any |= state.graph().operationAt(operationsSeen).kind() == OperationSpec.Kind.AWAIT;
        }
        for (int task = tasksSeen; any && task < state.tasks().count(); task++) {
            if (guards(task)) {
                beginning.add(task);
            }
        }
        tasksSeen = state.tasks().count();
    }

    private boolean isToBegin(int task) {
        return !isOver(task) && !state.tasks().isFinal(task) && state.tasks().openInputs(task) == 0;
    }

    /** A clock that is set back takes nothing back. A wait that has returned its signal waits again. */
    private boolean isOver(int task) {
        return over.get(task)
                || state.tasks().isRecorded(task)
                || (state.tasks().attempt(task) > 0
                        && (state.waits().hasTaken(task) || !state.waits().awaitsSignal(task)));
    }

    /** The wall time at which there is something to decide although nothing has arrived; {@link Long#MAX_VALUE} for never. */
    public long nextDueMillis() {
        if (state.isEnded()) {
            return Long.MAX_VALUE;
        }
        long due = Math.min(
                waiters.nextDueMillis(),
                state.pause().isEmpty() ? state.schedule().nextDueMillis() : Long.MAX_VALUE);
        for (Deadlines each : deadlines) {
            due = Math.min(due, each.nextDueMillis());
        }
        return due;
    }

    /** Whether a task is kept here, or will be once its inputs are there. */
    public boolean holds(int task) {
        return guards(task) && !isOver(task);
    }

    /** Whether a task waits for what comes without asking: a time, or a signal. */
    boolean waitsIdly(int task) {
        return retries.isPausing(task)
                || (waiters.waits(task) && !(state.waits().awaited(task) instanceof Awaited.Result));
    }

    /** Whether the graph has had this very signal. */
    public boolean hasReceived(long id) {
        return state.waits().hasReceived(id);
    }

    /** Takes a signal of these {@linkplain io.akkord.core.await.WaitRules#refusal types}, unless it has done so before; gives the refusal. */
    public Optional<String> signal(GraphEvent.SignalReceived signal, List<String> types) {
        return signal(signal, types, Optional.empty());
    }

    /** @param run the encoded tasks of the run that the signal starts if it stays unread */
    public Optional<String> signal(GraphEvent.SignalReceived signal, List<String> types, Optional<byte[]> run) {
        if (hasReceived(signal.id())) {
            return Optional.empty();
        }
        if (!state.isSubmitted()) {
            return Optional.of("the graph has not been fully submitted; signal it when its submission has returned");
        }
        if (!state.isEnded()) {
            advance(signal.wallMillis());
        }
        Optional<String> refusal = state.waits()
                .refusalOfRepetition(types, signal.wallMillis())
                .or(() -> waiters.refusal(state.isEnded(), signal.name(), types));
        if (refusal.isEmpty()) {
            recorder.record(new GraphEvent.TypedSignalReceived(signal, types));
            run.ifPresent(tasks -> recorder.record(new GraphEvent.RunRequested(signal.name(), tasks)));
            waiters.deliver(signal.name());
        }
        return refusal;
    }

    /** Takes their signals back from waits that will not deliver them, the latest first, and offers them to the other waits. */
    public void returnSignals(int[] tasks) {

        for (int task : tasks) {
            recorder.record(new GraphEvent.SignalReturned(task));
            over.clear(task);
        }
        for (int task : tasks) {
            waiters.deliver(((Awaited.Signal) state.waits().awaited(task)).name());
        }
    }

    /** As {@link #returnSignals}, for the waits among these vertices that hold one. */
    public void returnSignalsOf(IntStream vertices) {
        returnSignals(vertices.filter(state.waits()::holdsSignal)
                .map(task -> -task)
                .sorted()
                .map(task -> -task)
                .toArray());
    }

    /** A number under which a value may be stored. */
    public int numberToStore() {
        SortedMap<Integer, Integer> stored = state.waits().stored();
        nextStored = Math.max(nextStored, stored.isEmpty() ? 0 : stored.lastKey() + 1);
        return nextStored++;
    }

    /** Numbers of the stored values that the graph was given. */
    public Set<Integer> stored() {
        return state.waits().stored().keySet();
    }

    /** The answer to {@link Instruction.TakeResult}. */
    public void taken(int task, Given value) {
        if (waiters.waits(task)) {
            recorder.record(new GraphEvent.ResultTaken(task, value));
        }
        waiters.end(task);
    }

    /** The other answer: there will be no such result. */
    public void failed(int task, Failure failure) {
        if (waiters.waits(task)) {
            reports.unsatisfiable(task, failure);
        }
        waiters.end(task);
    }

    @Override
    public boolean guards(int task) {
        return any && state.waits().awaits(task);
    }

    @Override
    public boolean lets(int task) {
        kept.set(task, !isOver(task));
        return isOver(task);
    }

    @Override
    public int[] drainOpened() {
        return opened.drain();
    }

    @Override
    public Optional<String> waitsFor() {
        return state.schedule().status().or(() -> waiters.status(state.graph())).or(retries::status);
    }

    /** Before it is told of the first task nobody has said which became ready. */
    @Override
    public void appended(int first) {
        tasksSeen = Math.min(tasksSeen, first);
        lookAtNewTasks();
    }

    @Override
    public void ready(int task) {
        beginning.add(task);
    }

    @Override
    public void revived(int task) {
        beginning.add(task);
    }

    private final class Recording implements Waiters.Host {

        @Override
        public boolean wants(int task) {
            return !state.isEnded() && !state.tasks().isFinal(task);
        }

        @Override
        public void setTimers(int[] tasks, long[] dueMillis) {
            recorder.record(new GraphEvent.TimersSet(tasks, dueMillis));
        }

        @Override
        public void takeSignal(int task) {
            recorder.record(new GraphEvent.SignalTaken(task));
            if (state.calledTasks().standsForSeveral(task)) {
                recorder.instruct(
                        new Instruction.Warn(
                                "several equal tasks were merged into one, so they share the signal that task "
                                        + state.graph().key(task)
                                        + " has taken; do not make them mergeable() if each needs its own signal, or use one Task object in all places"));
            }
        }

        @Override
        public void ask(int task, Awaited.Result result) {
            recorder.instruct(new Instruction.TakeResult(task, result));
        }

        @Override
        public void release(int task) {
            over.set(task);
            releases.accept(task);
            if (kept.get(task)) {
                opened.add(task);
            }
        }
    }
}
