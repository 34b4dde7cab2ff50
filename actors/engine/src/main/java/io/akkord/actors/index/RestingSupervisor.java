package io.akkord.actors.index;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.StashBuffer;
import io.akkord.actors.admin.LiveJournal;
import io.akkord.actors.entity.ReplayedTimeline;
import io.akkord.actors.membership.Addresses;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.api.GraphId;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.admin.ListedGraph;
import io.akkord.core.name.RestingGraph;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.space.SpaceLevel;
import io.akkord.core.supervisor.host.HeldRequests;
import io.akkord.execution.clock.AwakeClock;
import io.akkord.execution.space.SpaceGauge;
import io.akkord.persistence.index.IndexCodec;
import io.akkord.persistence.store.GraphIndex;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stands before the supervisor of a graph, so that listings, searches and pruning start no supervisor. It answers
 * questions for the status and the summary of a graph that rests, and has the {@link GraphPruner} delete one that has
 * ended. With any other command, and with anything unusual about the history, the supervisor begins. It also holds
 * the requests of the clients that wait for a queued graph.
 *
 * <p>The answers come from the entry in the index. If a crash has lost the entry, a short history is read once, and the
 * entry is stored again. A long history is left to the supervisor, which reads it from a snapshot.
 */
public final class RestingSupervisor {

    private static final Duration LINGER = Duration.ofMillis(500);
    private static final long PATIENCE_SECONDS = 30;

    /**
     * What it needs of its node.
     *
     * @param pause why the graph may not go on by itself if it has not ended; empty if it may
     */
    public record Node(NodeSettings settings, SpaceGauge space, GraphPruner pruner, Supplier<Optional<String>> pause) {}

    /** Starts the supervisor. */
    public interface Start {
        /** @param isNew whether the journal is known to have nothing of the graph */
        Behavior<GraphCommand> behavior(boolean isNew);
    }

    private record Checked(boolean isNew) implements GraphCommand.Local {}

    private record LookedUp(Optional<RestingGraph> graph) implements GraphCommand.Local {}

    private record Pruned(boolean isGone) implements GraphCommand.Local {}

    private final ActorContext<GraphCommand> context;
    private final ActorSystem<?> system;
    private final StashBuffer<GraphCommand> held;
    private final GraphCommand stop;
    private final Start supervisor;
    private final GraphId id;
    private final Node node;
    private final ReplayedTimeline timeline;
    private final @Nullable HeldRequests waiting;

    private RestingSupervisor(
            ActorContext<GraphCommand> context,
            StashBuffer<GraphCommand> held,
            GraphCommand stop,
            Start supervisor,
            GraphId id,
            Node node) {
        this.context = context;
        this.system = context.getSystem();
        this.held = held;
        this.stop = stop;
        this.supervisor = supervisor;
        this.id = id;
        this.node = node;
        this.timeline = new ReplayedTimeline(system, node.settings().storage());
        this.waiting = RequestHandover.get(system).take(id);
    }

    /**
     * The behavior.
     *
     * @param stop the command that ends the supervisor
     */
    public static Behavior<GraphCommand> before(Start supervisor, GraphCommand stop, GraphId id, Node node) {
        return Behaviors.setup(context -> Behaviors.withStash(
                Integer.MAX_VALUE,
                held -> new RestingSupervisor(context, held, stop, supervisor, id, node).idle(Optional.empty())));
    }

    private Behavior<GraphCommand> idle(Optional<RestingGraph> known) {
        return Behaviors.receiveMessage(command -> {
            if (command.equals(stop)) {
                return Behaviors.stopped();
            }
            if (isQuestion(command) && known.isPresent() && !timeline.isOver()) {
                answer(command, known.get());
                return Behaviors.same();
            }
            context.cancelReceiveTimeout();
            if (command instanceof GraphCommand.PruneGraph prune && mayWrite()) {
                context.pipeToSelf(
                        node.pruner().prune(id), (outcome, error) -> new Pruned(outcome == GraphPruner.Outcome.GONE));
                return pruning(prune);
            }
            held.stash(command);
            if (!isQuestion(command) || timeline.isOver()) {
                return mayBegin(command) ? checkIfNew() : start(command instanceof GraphCommand.NewGraph);
            }
            context.pipeToSelf(
                    Delays.orTimeout(lookUp().toCompletableFuture(), PATIENCE_SECONDS, TimeUnit.SECONDS),
                    (found, error) -> new LookedUp(error == null ? found : Optional.empty()));
            return lookingUp();
        });
    }

    private Behavior<GraphCommand> start(boolean isNew) {
        if (waiting != null) {
            waiting.all(AwakeClock.nanoTime()).forEach(held::stash);
        }
        return held.unstashAll(supervisor.behavior(isNew));
    }

    private static boolean mayBegin(GraphCommand command) {
        return command instanceof GraphCommand.SubmitGraph || command instanceof GraphCommand.GetStatus;
    }

    /** One question to the journal replaces the three of a recovery that finds nothing. */
    private Behavior<GraphCommand> checkIfNew() {
        context.pipeToSelf(
                JournalIndex.of(system).isUnused(id), (isNew, error) -> new Checked(Boolean.TRUE.equals(isNew)));
        return Behaviors.receiveMessage(command -> {
            if (command instanceof Checked checked) {
                return start(checked.isNew());
            }
            held.stash(command);
            return Behaviors.same();
        });
    }

    /** A client that is about to submit asks without wanting the answer, so that the history is read meanwhile. */
    private boolean isQuestion(GraphCommand command) {
        return command instanceof GraphCommand.DescribeGraph
                || command instanceof GraphCommand.GetListing
                || (waiting != null && waiting.covers(command))
                || (command instanceof GraphCommand.GetStatus get
                        && !ActorRecipient.refOf(get.replyTo()).equals(system.ignoreRef()));
    }

    private boolean mayWrite() {
        return !node.space().isAtLeast(SpaceLevel.NO_WRITES);
    }

    private void answer(GraphCommand question, RestingGraph graph) {
        if (waiting != null && question instanceof GraphCommand.GetResult get) {
            waiting.add(get, AwakeClock.nanoTime());
            return;
        }
        GraphSummary summary = graph.summary(Addresses.of(system), node.pause().get());
        switch (question) {
            case GraphCommand.DescribeGraph(var replyTo) ->
                new LiveJournal(system, node.settings().storage().backend())
                        .readBeginning(
                                id, millis -> replyTo.tell(new ClientReply.Described(summary.submittedAt(millis))));
            case GraphCommand.GetListing(var replyTo) ->
                replyTo.tell(new ClientReply.Listed(ListedGraph.of(summary, graph.details())));
            case GraphCommand.GetStatus(var replyTo) -> replyTo.tell(new ClientReply.Status(summary.status()));
            case GraphCommand.PreviewReset _,
                    GraphCommand.GetExposed _,
                    GraphCommand.GetOutputs _,
                    GraphCommand.ExplainTask _,
                    GraphCommand.GetTasks _,
                    GraphCommand.GetPending _,
                    GraphCommand.NameTasks _,
                    GraphCommand.GetProgram _,
                    GraphCommand.SignalWithStart _,
                    GraphCommand.WorkerFrame _,
                    GraphCommand.WakeGraph _,
                    GraphCommand.PruneGraph _,
                    GraphCommand.Submission _,
                    GraphCommand.Subscription _,
                    GraphCommand.Intervention _,
                    GraphCommand.OfTask _,
                    GraphCommand.OfWait _,
                    GraphCommand.OfSchedule _,
                    GraphCommand.Local _ -> {}
        }
    }

    private CompletionStage<Optional<RestingGraph>> lookUp() {
        GraphIndex index = JournalIndex.of(system);
        return index.resting(List.of(id)).thenCompose(entries -> {
            Optional<RestingGraph> cached =
                    Optional.ofNullable(entries.get(id)).flatMap(entry -> IndexCodec.resting(id, entry));
            return cached.isPresent() || !mayWrite() ? CompletableFuture.completedStage(cached) : read(index);
        });
    }

    private CompletionStage<Optional<RestingGraph>> read(GraphIndex index) {
        NodeSettings settings = node.settings();
        return HistoryReading.of(
                        index,
                        settings.storage(),
                        id,
                        HistoryReading.Bounds.ofEvents(settings.coordinator().snapshotEvery()),
                        system.executionContext())
                .thenCompose(reading -> reading.map(history -> keep(index, history))
                        .orElseGet(() -> CompletableFuture.completedStage(Optional.empty())));
    }

    /** A graph that would run if it were not paused has no entry, because that would outlast the pause. */
    private CompletionStage<Optional<RestingGraph>> keep(GraphIndex index, HistoryReading history) {
        Optional<RestingGraph> resting = RestingGraph.of(id, history.state());
        if (resting.isEmpty()) {
            return CompletableFuture.completedStage(
                    node.pause().get().map(paused -> RestingGraph.asItIs(id, history.state())));
        }
        return index.rest(id, history.head().number(), IndexCodec.encode(resting.get()))
                .thenApply(kept -> resting);
    }

    private Behavior<GraphCommand> lookingUp() {
        return Behaviors.receiveMessage(command -> {
            if (!(command instanceof LookedUp answer)) {
                held.stash(command);
                return Behaviors.same();
            }
            return answer.graph().isEmpty() ? start(false) : resume(answer.graph());
        });
    }

    /** Whatever arrives meanwhile finds either the whole history or none of it. */
    private Behavior<GraphCommand> pruning(GraphCommand.PruneGraph prune) {
        return Behaviors.receiveMessage(command -> {
            if (!(command instanceof Pruned pruned)) {
                held.stash(command);
                return Behaviors.same();
            }
            if (!pruned.isGone()) {
                return handOver(prune);
            }
            prune.replyTo().tell(new CatalogueCommand.GraphGone(id.value()));
            return resume(Optional.empty());
        });
    }

    private List<GraphCommand> takeHeld() {
        List<GraphCommand> all = new ArrayList<>();
        held.forEach(all::add);
        held.clear();
        return all;
    }

    /** The supervisor gets the command before those that came after it. */
    private Behavior<GraphCommand> handOver(GraphCommand first) {
        List<GraphCommand> later = takeHeld();
        held.stash(first);
        later.forEach(held::stash);
        return start(false);
    }

    /** Answers the questions that were held back, unless something else was asked for too. */
    private Behavior<GraphCommand> resume(Optional<RestingGraph> known) {
        boolean mayHaveResults =
                waiting != null && known.filter(RestingGraph::isQueued).isEmpty();
        if (mayHaveResults || held.anyMatch(each -> known.isEmpty() || !isQuestion(each))) {
            return start(false);
        }
        known.ifPresent(graph -> takeHeld().forEach(question -> answer(question, graph)));
        context.setReceiveTimeout(waiting == null ? LINGER : HeldRequests.LIFETIME, stop);
        return idle(known);
    }
}
