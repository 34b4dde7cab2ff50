package io.akkord.simulation.cluster;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.replay.CleanUpTable;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.simulation.check.Invariant;
import io.akkord.simulation.check.Value;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.scenario.FaultKind;
import io.akkord.simulation.workflow.SignalLedger;
import io.akkord.simulation.workflow.SignalLedger.Signal;
import io.akkord.simulation.workflow.SimReplay;
import io.akkord.simulation.workflow.Workflow;
import io.akkord.simulation.workflow.WorkflowRules;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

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
    private final SimRequests requests;
    private final SimPauses pauses;
    private final SimSchedule schedule;
    private long publications;
    private long decisions;

    /** The epoch of the failure whose retry has not been acknowledged yet, or 0. */
    private long failedEpoch;

    private boolean hasCancelled;
    private boolean isRetryRefused;

    SimOutside(World world) {
        this.world = world;
        this.requests = world.requests();
        this.pauses = new SimPauses(world);
        this.schedule = new SimSchedule(world);
        this.dice = new SimRandom(world.plan().seed() * 0x9E3779B97F4A7C15L + 0x07751DEL);
    }

    public void start() {
        repeat(SimRandom.SECOND, () -> requests.ifIdle(this::resolveDivergence));
        repeat(PATIENCE, this::watchPassivation);
        if (world.plan().troubles().has(FaultKind.CHECKPOINT_DAMAGE)) {
            repeat(SimRandom.SECOND, () -> requests.ifIdle(this::declareLost));
        }
        pauses.start();
        WorkflowRules workflow = world.workflow();
        if (workflow == null) {
            if (world.plan().seed() % 40 == 5) {
                repeat(PATIENCE, this::sendUnreadSignal);
            }
            return;
        }

        repeat(PATIENCE, () -> world.graphs().anotherEnds(world.time().wallMillis()));
        repeat(SimRandom.SECOND, this::retry);
        if (dice.chance(0.25)) {
            world.time().after(dice.nanos(2 * SimRandom.SECOND), () -> repeat(PATIENCE, this::cancel));
        }
        // A signal wakes the graph, so frequent ones would hide a catalogue that fails to.
        boolean sparesAlarms = dice.chance(0.7);
        repeat(dice.oneOf(200, 700, 2_000) * SimRandom.MILLI, () -> {
            if (!sparesAlarms || !world.wakeUps().awaitsAlarm()) {
                send(workflow.signals().next(dice.oneOf(Workflow.SIGNALS), dice.chance(0.9)), workflow.signals());
            }
        });
        if (dice.chance(0.25)) {
            repeat(2 * SimRandom.SECOND, this::schedule);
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

    /** A passivated graph must be woken in time, and must refuse to be pruned. */
    private void watchPassivation() {
        if (world.runningCoordinator().isPresent()) {
            world.wakeUps().check(world.time().wallMillis());
        }
        if (world.wakeUps().isPassivated() && dice.chance(0.1)) {
            requests.tell(new GraphCommand.PruneGraph(answer -> {}));
        }
    }

    /** A cluster of the oldest version records a signal without its types. */
    private void sendUnreadSignal() {
        requests.ask(client -> new GraphCommand.SendSignal(1, "unread", List.of(), 1, 0, encode(1), client));
    }

    /** Sends a signal under its idempotency key until an answer arrives. A quarter of the answers are lost. */
    private void send(Signal signal, SignalLedger ledger) {
        if (world.hasEnded() || answered.contains(signal)) {
            return;
        }
        long id = world.seams().signalId(signal.number());
        List<String> types = world.seams().signalTypes(List.of((signal.fits() ? Long.class : String.class).getName()));
        requests.ask(
                client -> new GraphCommand.SendSignal(id, signal.name(), types, 1, 0, encode(signal.number()), client),
                reply -> {
                    if (reply instanceof ClientReply.Accepted accepted
                            && accepted.status().epoch() > 0) {
                        ledger.acknowledged(signal);
                    }
                    if (dice.chance(0.75)) {
                        answered.add(signal);
                    }
                });
        world.time().after(PATIENCE, () -> send(signal, ledger));
    }

    private static byte[] encode(long number) {
        return new Value(number, Long.BYTES).encode(Long.BYTES);
    }

    /** A service sets its schedule again and again, and sometimes with other times. */
    private void schedule() {
        schedule.set(dice.chance(0.8) ? "*/2 * * * * *" : "*/7 * * * * *");
    }

    /** Answers the supervisor in the name of another graph. A shared result is published anew all the time. */
    void otherGraphReceives(GraphId other, GraphCommand command) {
        ClientReply reply = schedule.answer(other, command)
                .orElseGet(() -> new ClientReply.ResultInline(encode(SHARED_RESULTS + publications++)));
        if (!world.network().losesTransfer()) {
            world.time()
                    .after(
                            dice.nanos(PATIENCE),
                            () -> ((GraphCommand.OfClient) command).replyTo().tell(reply));
        }
    }

    /** The operator knows what was deployed, and never abandons a call that the new code repeats with other arguments. */
    private void resolveDivergence(SimSupervisor supervisor) {
        supervisor
                .scheduler()
                .divergences()
                .message()
                .map(message -> message.contains(SimReplay.OTHER_ARGUMENTS)
                        ? GraphHandle.Resolution.SAME_CALL
                        : GraphHandle.Resolution.ABANDON_CALL)
                .ifPresent(resolution -> requests.ask(
                        client -> new GraphCommand.ResolveDivergence(++decisions, resolution, "somebody", client)));
    }

    /** The operator declares only those results lost whose files are really gone. */
    private void declareLost(SimSupervisor supervisor) {
        int[] tasks = supervisor.scheduler().unreadable().tasks();
        if (tasks.length > 0
                && Arrays.stream(tasks).allMatch(task -> world.checkpoints().read(task) == null)) {
            Arrays.stream(tasks).forEach(world.journal().rules()::declaredLost);
            requests.ask(client -> new GraphCommand.DeclareLost(++decisions, "somebody", client));
        }
    }

    private void cancel() {
        hasCancelled = true;
        String reason = "not needed any more";
        requests.ask(client -> world.seams().cleansUp()
                ? new GraphCommand.RequestCancel(reason, client)
                : new GraphCommand.CancelGraph(reason, client));
    }

    boolean hasCancelled() {
        return hasCancelled;
    }

    /** Whether the operator is going to retry the graph if it has failed. */
    boolean wantsRetry() {
        WorkflowRules workflow = world.workflow();
        return workflow != null && workflow.resumptions() < MOST_RETRIES && !isRetryRefused;
    }

    /** The request is repeated until the next supervisor acknowledges it. */
    private void retry() {
        if (world.journal().rules().outcome() == GraphStatus.State.FAILED && wantsRetry()) {
            failedEpoch = world.journal().rules().epoch();
        }
        if (failedEpoch > 0) {
            requests.ask(client -> new GraphCommand.RetryGraph(failedEpoch, "somebody", client), this::retryAnswered);
        }
    }

    private void retryAnswered(ClientReply reply) {
        switch (reply) {
            case ClientReply.Refused(var message, var _) -> {
                require(
                        Invariant.OUTCOME_IS_RIGHT,
                        message.equals(CleanUpTable.CLEANED_UP) || world.hasEnded(),
                        () -> "a retry is refused: " + message);
                isRetryRefused = true;
            }
            case ClientReply.Accepted _ -> failedEpoch = 0;
            case ClientReply.PartTaken _,
                    ClientReply.Status _,
                    ClientReply.Deleted _,
                    ClientReply.Damaged _,
                    ClientReply.OfResult _,
                    ClientReply.Report _,
                    ClientReply.OfCluster _,
                    ClientReply.OfOutbox _ -> {}
        }
    }

    /** A fact of a workflow is durable. */
    void accept(GraphEvent event) {
        switch (event) {
            case GraphEvent.GraphPruned _ ->
                require(Invariant.NAME_PROTECTS, world.hasEnded(), () -> "the history is pruned before its retry");
            case GraphEvent.RetryScheduled _ -> pauses.retryScheduled();
            case GraphEvent.TasksDispatched _,
                    GraphEvent.TasksCompleted _,
                    GraphEvent.TasksRetracted _,
                    GraphEvent.TaskFailed _,
                    GraphEvent.ResultsCarried _,
                    GraphEvent.GraphRestated _,
                    GraphEvent.RunBegan _,
                    GraphEvent.RunRequested _,
                    GraphEvent.RunInherited _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfResult _,
                    GraphEvent.OfWorker _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfEnd _,
                    GraphEvent.OfSchedule _ -> {}
        }
    }

    /** Long after the graph's end, other graphs push it out of the catalogue unless it has failed. Then it is submitted again. */
    public void retire() {
        if (!world.journal().isPruned() && !world.journal().replay().view().isSubmitted()) {
            return;
        }

        long deadline = world.time().now() + 60 * SimRandom.SECOND;
        while (!world.journal().isPruned() && world.journal().rules().outcome() != GraphStatus.State.FAILED) {
            require(Invariant.NOTHING_IS_LEFT, world.time().now() < deadline, () -> "the graph is never pruned");
            world.graphs().anotherEnds(world.time().wallMillis());
            world.time().runFor(PATIENCE);
        }
        if (world.journal().isPruned()) {
            submitAgain();
        }
    }

    private void submitAgain() {
        byte[] segment = SegmentCodec.encode(world.tasks().segments().getFirst());
        List<ClientReply> replies = new ArrayList<>();
        requests.ask(
                client -> new GraphCommand.SubmitGraph(
                        1, SegmentCodec.digest(segment), world.plan().options(), false, 0, segment, client),
                replies::add);
        world.time().runFor(PATIENCE);
        require(
                Invariant.NAME_PROTECTS,
                replies.stream().anyMatch(ClientReply.Accepted.class::isInstance),
                () -> "a repeated submission is answered with " + replies);
    }
}
