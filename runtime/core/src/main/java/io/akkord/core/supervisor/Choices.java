package io.akkord.core.supervisor;

import io.akkord.core.collection.IntList;
import io.akkord.core.graph.growth.Decided;
import io.akkord.core.message.Failure;
import io.akkord.core.replay.LosingWaits;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.PendingReleases;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Makes the choices of {@code first}, {@code within}, {@code recover} and {@code onCancel}. A choice is a late task until its
 * decision is recorded, so it has no edge that could pass on a failure. A choice that a failure reaches and that does not recover
 * from it is skipped, which a retry can take back. Each is looked at only when one of its inputs has ended.
 */
final class Choices {

    private final GraphView state;
    private final PendingReleases pending;
    private final Recorder recorder;
    private final WaitGate waits;
    private final CleanUps cleanUps;
    private final LosingWaits losers;
    private final SignalRaces signals;

    /** Inputs to look at. A wait that is over wins at once, so that the choice does not depend on when a worker is free. */
    private final IntList released = new IntList();

    private int nextUnseen;

    Choices(GraphView state, PendingReleases pending, Recorder recorder, WaitGate waits, CleanUps cleanUps) {
        this.state = state;
        this.pending = pending;
        this.recorder = recorder;
        this.waits = waits;
        this.cleanUps = cleanUps;
        this.signals = new SignalRaces(state);
        this.losers = new LosingWaits(
                state,
                RecordedProgress.effects(state),
                task -> state.tasks().has(task, TaskTable.OUTPUT),
                vertex -> state.halt(vertex) != 0);
        this.nextUnseen = state.lateTasks().nextId();
        // A retry revives choices in one life and leaves them to the next, so their inputs may have ended already.
        if (state.hasChoices()) {
            Arrays.stream(state.lateTasks().all())
                    .filter(this::isOpen)
                    .flatMap(state::inputs)
                    .filter(input -> input >= 0)
                    .forEach(released::add);
        }
        waits.onRelease(task -> {
            if (state.hasChoices()) {
                released.add(task);
            }
        });
    }

    /** A client or a call has extended the graph, and its new choices may read what has failed before. Inner ones come first. */
    void extended() {
        int end = state.lateTasks().nextId();
        for (int id = nextUnseen; id < end && state.hasHalted(); id++) {
            int vertex = ~id;
            if (isOpen(vertex)) {
                FailureOrigin.of(state, vertex).ifPresent(origin -> meet(vertex, origin));
            }
        }
        nextUnseen = end;
    }

    private void meet(int choice, int origin) {
        Optional<Failure> failure = Optional.of(origin)
                .filter(task -> state.halt(task) == TaskTable.FAILED)
                .map(task -> ResultLookup.failed(state, task).failure());
        if (failure.isPresent() && state.lateTasks().recovers(choice, failure.get())) {
            decide(Decided.recovering(choice, failure.get()));
        } else {
            fail(new int[] {choice});
        }
    }

    /** Makes the choices that can be made; whether there was anything to look at. Failures come first, because they have been counted. */
    boolean advance() {
        List<PendingReleases.Reached> failures = pending.drainReached();
        if (failures.isEmpty() && released.isEmpty() && !state.hasChoices()) {
            return false;
        }
        fail(failures.stream()
                .flatMapToInt(reached -> Arrays.stream(reached.choices().failing()))
                .distinct()
                .filter(this::isOpen)
                .toArray());
        for (PendingReleases.Reached reached : failures) {
            for (int choice : reached.choices().recovering()) {
                if (isOpen(choice)) {
                    decide(Decided.recovering(choice, reached.failure()));
                }
            }
        }
        int[] offered = IntStream.concat(Arrays.stream(pending.drainOffered()), Arrays.stream(released.drain()))
                .distinct()
                .toArray();
        Arrays.stream(offered).forEach(this::offer);
        return !failures.isEmpty() || offered.length > 0;
    }

    private boolean isOpen(int vertex) {
        return state.lateTasks().choice(vertex).isPresent() && state.halt(vertex) == 0;
    }

    /** A race ends with the failure of one of its tasks. The other choices only pass the failure on. */
    private void fail(int[] choices) {
        int[] contestants = Arrays.stream(choices)
                .filter(this::isRace)
                .flatMap(state::inputs)
                .toArray();
        cleanUps.bar(choices);
        cleanUps.dropUnread(contestants);
    }

    private boolean isRace(int choice) {
        return !state.lateTasks().choice(choice).orElseThrow().grows();
    }

    private void offer(int task) {
        boolean isRecorded = state.tasks().isRecorded(task);
        for (int choice :
                state.grows(task) ? new int[0] : state.lateReaders(task).toArray()) {
            if (isOpen(choice) && state.halt(task) == 0 && (isRecorded || (isRace(choice) && waits.isReleased(task)))) {
                choose(choice, winner(choice, task));
            }
        }
        // This does not wait for the conversions, because a snapshot does not keep the order of the signals that waits
        // hold.
        for (int choice : signals.readersOfConversions(task)) {
            List<Integer> signalled = isOpen(choice) && isRace(choice) ? signals.signalled(choice) : List.of();
            if (signalled.size() > 1) {
                choose(choice, signalled.getFirst());
            }
        }
    }

    /** Of signals that have arrived, the oldest wins, whatever the order of the contestants. */
    private int winner(int choice, int finished) {
        List<Integer> signalled = isRace(choice) ? signals.signalled(choice) : List.of();
        return signalled.contains(finished) ? signalled.getFirst() : finished;
    }

    private void choose(int choice, int input) {
        decide(Decided.chosen(choice, state.inputs(choice).boxed().toList().indexOf(input)));
    }

    private void decide(Decided decision) {
        int[] inputs = state.inputs(decision.vertex()).toArray();
        int[] dropped = Arrays.stream(inputs)
                .filter(input -> decision.input() < 0 || input != inputs[decision.input()])
                .toArray();
        recorder.record(new GraphEvent.ChoiceMade(decision));
        if (dropped.length > 0) {
            cleanUps.dropUnread(dropped);
            waits.returnSignals(losers.behind(dropped));
        }
    }
}
