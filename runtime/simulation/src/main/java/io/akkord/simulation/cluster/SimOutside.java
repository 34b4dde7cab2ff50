package io.akkord.simulation.cluster;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus;
import io.akkord.api.Schedule;
import io.akkord.core.await.Given;
import io.akkord.core.replay.CleanUpTable;
import io.akkord.core.supervisor.GraphScheduler;
import io.akkord.core.supervisor.calls.Divergences;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.workers.UnreadableResults;
import io.akkord.simulation.check.Invariant;
import io.akkord.simulation.check.Value;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.scenario.FaultKind;
import io.akkord.simulation.workflow.NamedGraphs;
import io.akkord.simulation.workflow.SignalLedger;
import io.akkord.simulation.workflow.SignalLedger.Signal;
import io.akkord.simulation.workflow.SimReplay;
import io.akkord.simulation.workflow.Workflow;
import io.akkord.simulation.workflow.WorkflowRules;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * What a graph has to do with besides its client and workers: senders of signals, other graphs, the runs of its schedule, and an operator
 * who decides about replays that have stopped, cancels some workflows, and retries those that fail. It has dice of its own.
 */
public final class SimOutside {
    private static final long PATIENCE = 300 * SimRandom.MILLI;
    private static final long SHARED_RESULTS = 1_000_000;
    private static final int MOST_RETRIES = 2;

    private final World world;
    private final SimRandom dice;
    private final Set<Signal> answered = new HashSet<>();
    private final NamedGraphs graphs;
    private final SimPauses pauses;
    private long publications;
    private boolean hasCancelled;
    private boolean isRetryRefused;

    SimOutside(World world, NamedGraphs graphs) {
        this.world = world;
        this.graphs = graphs;
        this.pauses = new SimPauses(world);
        this.dice = new SimRandom(world.plan().seed() * 0x9E3779B97F4A7C15L + 0x07751DEL);
    }

    public void start() {
        repeat(SimRandom.SECOND, () -> ifAwake(this::resolveDivergence));
        if (world.plan().troubles().has(FaultKind.CHECKPOINT_DAMAGE)) {
            repeat(SimRandom.SECOND, () -> ifAwake(this::declareLost));
        }
        pauses.start();
        WorkflowRules workflow = world.workflow();
        if (workflow == null) {
            if (world.plan().seed() % 40 == 5) {
                repeat(PATIENCE, () -> ifAwake(this::sendUnreadSignal));
            }
            return;
        }
        graphs.submit(World.GRAPH, world.time().wallMillis());
        repeat(PATIENCE, () -> graphs.anotherEnds(world.time().wallMillis()));
        repeat(SimRandom.SECOND, () -> ifAwake(this::retry));
        if (dice.chance(0.25)) {
            world.time().after(dice.nanos(2 * SimRandom.SECOND), () -> repeat(PATIENCE, () -> wakeAnd(this::cancel)));
        }
        repeat(
                dice.oneOf(200, 700, 2_000) * SimRandom.MILLI,
                () -> send(
                        workflow.signals().next(dice.oneOf(Workflow.SIGNALS), dice.chance(0.9)), workflow.signals()));
        if (dice.chance(0.25)) {
            repeat(2 * SimRandom.SECOND, () -> ifAwake(this::schedule));
        }
    }

    private void repeat(long meanNanos, Runnable action) {
        world.time().after(dice.nanos(meanNanos), () -> {
            if (!world.hasEnded()) {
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

    /** Asks the supervisor, and wakes it for that if the graph is passivated. */
    void wakeAnd(Consumer<SimSupervisor> request) {
        SimCoordinator coordinator = world.coordinator();
        if (coordinator != null && !coordinator.isFrozen()) {
            coordinator.wakeIfPassivated();
        }
        ifAwake(request);
    }

    /** A cluster of the oldest version records a signal without its types. */
    private void sendUnreadSignal(SimSupervisor supervisor) {
        supervisor
                .scheduler()
                .waits()
                .signal(
                        new GraphEvent.SignalReceived(
                                1, "unread", given(1), world.time().wallMillis()),
                        List.of());
    }

    /** Sends a signal under its idempotency key until an answer arrives. A quarter of the answers are lost. */
    private void send(Signal signal, SignalLedger ledger) {
        if (world.hasEnded() || answered.contains(signal)) {
            return;
        }
        wakeAnd(supervisor -> receive(supervisor, signal, ledger));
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
            Objects.requireNonNull(world.workflow()).times().runSubmitted(dueMillis);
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

    /** The operator declares only those results lost whose files are really gone. */
    private void declareLost(SimSupervisor supervisor) {
        UnreadableResults unreadable = supervisor.scheduler().unreadable();
        int[] tasks = unreadable.tasks();
        if (Arrays.stream(tasks).allMatch(task -> world.checkpoints().read(task) == null)) {
            Arrays.stream(tasks).forEach(world.journal().rules()::declaredLost);
            unreadable.declareLost("somebody");
        }
    }

    private void cancel(SimSupervisor supervisor) {
        hasCancelled = true;
        if (world.seams().cleansUp()) {
            supervisor
                    .scheduler()
                    .interventions()
                    .requestCancel("not needed any more", world.time().wallMillis());
        } else {
            supervisor
                    .scheduler()
                    .interventions()
                    .cancel("not needed any more", world.time().wallMillis());
        }
    }

    boolean hasCancelled() {
        return hasCancelled;
    }

    /** Whether the operator is going to retry the graph if it has failed. */
    boolean wantsRetry() {
        WorkflowRules workflow = world.workflow();
        return workflow != null && workflow.resumptions() < MOST_RETRIES && !isRetryRefused;
    }

    private void retry(SimSupervisor supervisor) {
        if (world.journal().rules().outcome() == GraphStatus.State.FAILED && wantsRetry()) {
            supervisor
                    .scheduler()
                    .interventions()
                    .retry("somebody", world.time().wallMillis())
                    .ifPresent(refusal -> {
                        require(
                                Invariant.OUTCOME_IS_RIGHT,
                                refusal.equals(CleanUpTable.CLEANED_UP),
                                () -> "a retry is refused: " + refusal);
                        isRetryRefused = true;
                    });
        }
    }

    /** A fact of a workflow is durable. */
    void accept(GraphEvent event) {
        if (event instanceof GraphEvent.GraphCompleted end) {
            graphs.ended(
                    World.GRAPH, world.seams().mayResume(end.outcome() == GraphStatus.State.FAILED), end.wallMillis());
        } else if (event instanceof GraphEvent.GraphResumed) {
            graphs.resumed(World.GRAPH);
        } else if (event instanceof GraphEvent.RetryScheduled) {
            pauses.retryScheduled();
        }
    }

    /** Long after the end of a workflow other graphs have gone by. Its history is pruned if the policy says so, and it is submitted again. */
    public void retire() {
        if (world.workflow() == null) {
            return;
        }
        long now = world.time().wallMillis();
        IntStream.rangeClosed(0, NamedGraphs.RETENTION.keepGraphs()).forEach(later -> graphs.anotherEnds(now + later));
        if (!graphs.hasHistory(World.GRAPH)) {
            world.journal()
                    .commit(new GraphScheduler(
                                    world.journal().replay(), world.plan().settings())
                            .prune(now)
                            .orElseThrow()
                            .events());
            require(
                    Invariant.NOTHING_IS_LEFT,
                    !world.journal().replay().view().isBegun(),
                    () -> "the graph is still there after it was pruned");
        }
        graphs.submit(World.GRAPH, now);
    }
}
