package io.akkord.simulation.cluster;

import io.akkord.api.GraphHandle;
import io.akkord.api.Schedule;
import io.akkord.core.await.Given;
import io.akkord.core.supervisor.calls.Divergences;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.simulation.check.Value;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.workflow.SignalLedger;
import io.akkord.simulation.workflow.SignalLedger.Signal;
import io.akkord.simulation.workflow.SimReplay;
import io.akkord.simulation.workflow.Workflow;
import io.akkord.simulation.workflow.WorkflowRules;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What a graph has to do with besides its client and workers: senders of signals, other graphs, the runs of its schedule, and an operator
 * who decides about replays that have stopped. It has dice of its own.
 */
public final class SimOutside {
    private static final long PATIENCE = 300 * SimRandom.MILLI;
    private static final long SHARED_RESULTS = 1_000_000;

    private final World world;
    private final SimRandom dice;
    private final Set<Signal> answered = new HashSet<>();
    private long publications;

    SimOutside(World world) {
        this.world = world;
        this.dice = new SimRandom(world.plan().seed() * 0x9E3779B97F4A7C15L + 0x07751DEL);
    }

    public void start() {
        repeat(SimRandom.SECOND, () -> ifAwake(this::resolveDivergence));
        WorkflowRules workflow = world.workflow();
        if (workflow == null) {
            return;
        }
        repeat(
                dice.oneOf(200, 700, 2_000) * SimRandom.MILLI,
                () -> send(
                        workflow.signals().next(dice.oneOf(Workflow.SIGNALS), dice.chance(0.9)), workflow.signals()));
        if (dice.chance(0.25)) {
            repeat(2 * SimRandom.SECOND, () -> ifAwake(this::schedule));
        }
    }

    private boolean hasEnded() {
        return world.journal().rules().outcome() != null;
    }

    private void repeat(long meanNanos, Runnable action) {
        world.time().after(dice.nanos(meanNanos), () -> {
            if (!hasEnded()) {
                action.run();
                repeat(meanNanos, action);
            }
        });
    }

    private void ifAwake(Consumer<SimSupervisor> request) {
        SimCoordinator coordinator = world.coordinator();
        SimSupervisor supervisor = coordinator == null || coordinator.isFrozen() ? null : coordinator.supervisor();
        if (supervisor != null) {
            supervisor.tell(() -> request.accept(supervisor));
        }
    }

    /** Sends a signal under its idempotency key until an answer arrives. A quarter of the answers are lost. */
    private void send(Signal signal, SignalLedger ledger) {
        if (hasEnded() || answered.contains(signal)) {
            return;
        }
        SimCoordinator coordinator = world.coordinator();
        if (coordinator != null && !coordinator.isFrozen()) {
            coordinator.wakeIfPassivated();
        }
        ifAwake(supervisor -> receive(supervisor, signal, ledger));
        world.time().after(PATIENCE, () -> send(signal, ledger));
    }

    private void receive(SimSupervisor supervisor, Signal signal, SignalLedger ledger) {
        GraphEvent.SignalReceived event = new GraphEvent.SignalReceived(
                world.seams().signalId(signal.number()),
                signal.name(),
                given(signal.number()),
                world.time().wallMillis());
        List<String> types = world.seams().signalTypes(List.of((signal.fits() ? Long.class : String.class).getName()));
        Optional<String> refusal = supervisor.scheduler().waits().signal(event, types);
        Runnable answer = () -> {
            if (refusal.isEmpty()) {
                ledger.acknowledged(signal);
            }
            if (dice.chance(0.75)) {
                answered.add(signal);
            }
        };
        if (world.seams().acknowledgesAfterCommit()) {
            supervisor.afterRecord(answer);
        } else {
            answer.run();
        }
    }

    private static Given given(long number) {
        return Given.of(new Value(number, Long.BYTES).encode(Long.BYTES));
    }

    /** A service sets its schedule again and again, and sometimes with other times. */
    private void schedule(SimSupervisor supervisor) {
        Schedule times = Schedule.every(dice.chance(0.8) ? "*/2 * * * * *" : "*/7 * * * * *");
        supervisor
                .scheduler()
                .runs()
                .set(new GraphEvent.ScheduleSet(
                        times, new byte[] {1}, world.time().wallMillis()));
    }

    /** The other graph is published anew all the time, so no two answers are the same. */
    void takeResult(SimSupervisor supervisor, int task) {
        Given value = given(SHARED_RESULTS + publications++);
        world.time()
                .after(
                        dice.nanos(PATIENCE),
                        () -> tell(
                                supervisor, () -> supervisor.scheduler().waits().taken(task, value)));
    }

    void submitRun(SimSupervisor supervisor, long dueMillis) {
        if (world.seams().submitsRuns()) {
            Objects.requireNonNull(world.workflow()).runSubmitted(dueMillis);
        }
        world.time()
                .after(
                        dice.nanos(PATIENCE),
                        () -> tell(
                                supervisor, () -> supervisor.scheduler().runs().submitted("")));
    }

    private void tell(SimSupervisor asker, Runnable answer) {
        SimCoordinator coordinator = world.coordinator();
        if (coordinator != null) {
            coordinator.happen(() -> asker.tell(answer));
        }
    }

    /** The operator knows what was deployed, and never abandons a call that the new code repeats with other arguments. */
    private void resolveDivergence(SimSupervisor supervisor) {
        Divergences divergences = supervisor.scheduler().divergences();
        divergences
                .message()
                .ifPresent(message -> divergences.resolve(
                        message.contains(SimReplay.OTHER_ARGUMENTS)
                                ? GraphHandle.Resolution.SAME_CALL
                                : GraphHandle.Resolution.ABANDON_CALL,
                        "somebody",
                        world.time().wallMillis()));
    }
}
