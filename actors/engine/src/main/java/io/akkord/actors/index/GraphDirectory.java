package io.akkord.actors.index;

import akka.actor.Cancellable;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.AskPattern;
import io.akkord.actors.membership.Addresses;
import io.akkord.actors.protocol.AdminCommand;
import io.akkord.actors.protocol.AdminReply;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.api.internal.ApiAccess;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.api.internal.concurrent.Stages;
import io.akkord.core.admin.GraphListing;
import io.akkord.core.admin.GraphPage;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.admin.ListedGraph;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.CatalogueReply;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.execution.clock.AwakeClock;
import io.akkord.persistence.index.IndexCodec;
import io.akkord.persistence.store.IndexChanges;
import io.akkord.persistence.store.IndexUnusableException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Answers searches over all graphs that are kept. The first search reads the index into memory, and each later one reads
 * only the graphs that have changed. Graphs that rest are not asked. The memory is freed when nobody has searched for a while.
 * Searches take turns, so any thread may begin one.
 */
public final class GraphDirectory {
    private static final int AT_A_TIME = 256;
    private static final Duration KEPT_FOR = Duration.ofMinutes(2);
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(3);
    private static final Duration INDEX_WITHIN = Duration.ofSeconds(15);

    /** Graphs whose turn has not come by then are left to the next search. */
    private static final Duration ASKING_FOR = Duration.ofSeconds(5);

    /** A condition can change without an event. Each search asks so many unchanged graphs that are awake, in turn. */
    private static final int ASKED_AGAIN = 256;

    /**
     * What the directory needs of its node.
     *
     * @param supervisors sends a command to a graph
     * @param pause why an unfinished graph does not go on by itself
     */
    public record Node(
            ActorRef<CatalogueCommand> catalogue,
            BiConsumer<String, GraphCommand> supervisors,
            Function<String, Optional<String>> pause) {}

    private final ActorSystem<?> system;
    private final Node node;
    private final Set<GraphId> outdated = new LinkedHashSet<>();
    private final Set<GraphId> awake = new LinkedHashSet<>();
    private GraphListing listing = new GraphListing();
    private boolean isInStep;
    private Cancellable expiry = Cancellable.alreadyCancelled();
    private CompletionStage<?> last = CompletableFuture.allOf();

    public GraphDirectory(ActorSystem<?> system, Node node) {
        this.system = system;
        this.node = node;
    }

    public synchronized CompletionStage<AdminReply> search(AdminCommand.SearchGraphs search) {
        CompletionStage<AdminReply> answer = last.handleAsync(
                (before, error) -> new AdminReply.Found(page(search)),
                system.dispatchers().lookup(DispatcherSelector.blocking()));
        last = answer.whenComplete((reply, error) -> {
            expiry.cancel();
            expiry = system.scheduler().scheduleOnce(KEPT_FOR, this::expire, system.executionContext());
        });
        return answer;
    }

    private synchronized void expire() {
        last = last.whenComplete((before, error) -> {
            isInStep = false;
            clear();
            JournalIndex.of(system).forgetChanges();
        });
    }

    private void clear() {
        listing = new GraphListing(ThreadLocalRandom.current().nextLong());
        awake.clear();
        outdated.clear();
    }

    private Optional<GraphPage> page(AdminCommand.SearchGraphs search) {
        try {
            if (!isInStep || !listing.continues(search.cursor())) {
                takeChanges();
                awake.stream().limit(ASKED_AGAIN).forEach(outdated::add);
                update();
            }
            return Optional.of(listing.search(search.query(), search.cursor(), search.limit()));
        } catch (IndexUnusableException lasting) {
            return Optional.empty();
        }
    }

    private void takeChanges() {
        boolean fromStart = !isInStep;
        // If the answer is lost, its changes are lost with it.
        isInStep = false;
        IndexChanges changes = await(JournalIndex.of(system).changes(fromStart));
        if (changes.isComplete()) {
            clear();
            catalogued().map(GraphId::new).forEach(outdated::add);
        }
        changes.kept().stream().map(ApiAccess.INSTANCE::graphIdOfKey).forEach(outdated::add);
        changes.gone().stream().map(ApiAccess.INSTANCE::graphIdOfKey).forEach(this::remove);
        isInStep = true;
    }

    /** The catalogue also knows the graphs that the index lacks while it is built, or that a damaged journal has lost. */
    private Stream<String> catalogued() {
        CatalogueReply reply = await(Stages.detach(AskPattern.<CatalogueCommand, CatalogueReply>ask(
                node.catalogue(),
                asker -> new CatalogueCommand.ListGraphs(ActorRecipient.of(asker)),
                INDEX_WITHIN,
                system.scheduler())));
        if (reply instanceof CatalogueReply.Listing all) {
            return Stream.concat(all.open().stream(), all.closed().stream());
        }
        throw new IndexUnusableException("the catalogue is damaged", null);
    }

    private void update() {
        String coordinator = Addresses.of(system);
        for (List<GraphId> batch : outdatedBatches()) {
            await(JournalIndex.of(system).resting(batch))
                    .forEach((graph, entry) -> IndexCodec.resting(graph, entry)
                            .ifPresent(resting ->
                                    put(resting.listed(coordinator, node.pause().apply(graph.value())))));
        }
        long began = AwakeClock.nanoTime();
        for (List<GraphId> batch : outdatedBatches()) {
            if (!AwakeClock.isOver(ASKING_FOR, began)) {
                Map<GraphId, CompletionStage<Optional<ClientReply>>> asked = new LinkedHashMap<>();
                batch.forEach(graph -> asked.put(graph, ask(graph)));
                asked.forEach((graph, answer) -> take(graph, await(answer)));
            }
        }
        outdated.forEach(graph -> listing.put(silent(graph)));
    }

    private List<List<GraphId>> outdatedBatches() {
        List<GraphId> all = List.copyOf(outdated);
        return IntStream.iterate(0, from -> from < all.size(), from -> from + AT_A_TIME)
                .mapToObj(from -> all.subList(from, Math.min(all.size(), from + AT_A_TIME)))
                .toList();
    }

    private CompletionStage<Optional<ClientReply>> ask(GraphId graph) {
        return ActorRecipient.<ClientReply>ask(
                        system,
                        replyTo -> node.supervisors().accept(graph.value(), new GraphCommand.GetListing(replyTo)),
                        ANSWER_WITHIN)
                .toCompletableFuture()
                .handle((reply, silent) -> Optional.ofNullable(reply));
    }

    private void take(GraphId graph, Optional<ClientReply> answer) {
        if (answer.isEmpty()) {
            askLast(graph);
            return;
        }
        switch (answer.get()) {
            case ClientReply.Listed(var listed) when listed.summary().status().epoch() == 0 -> remove(graph);
            case ClientReply.Listed(var listed) -> {
                put(listed);
                if (!listed.summary().status().state().isFinal()) {
                    awake.add(graph);
                }
            }
            case ClientReply.Damaged damaged -> {
                put(ListedGraph.of(GraphSummary.of(damaged.asStatus(graph))));
                awake.add(graph);
            }
            case ClientReply.Deleted _ -> remove(graph);
            case ClientReply.Described _,
                    ClientReply.Program _,
                    ClientReply.Outputs _,
                    ClientReply.Explained _,
                    ClientReply.TaskStates _,
                    ClientReply.Pending _,
                    ClientReply.TaskKeys _,
                    ClientReply.PartTaken _,
                    ClientReply.Accepted _,
                    ClientReply.Refused _,
                    ClientReply.Status _,
                    ClientReply.OfResult _,
                    ClientReply.OfCluster _,
                    ClientReply.OfOutbox _ -> askLast(graph);
        }
    }

    /** The others come first next time. */
    private void askLast(GraphId graph) {
        outdated.remove(graph);
        outdated.add(graph);
    }

    /** The graph keeps its place in the list. */
    private ListedGraph silent(GraphId graph) {
        return ListedGraph.of(
                GraphSummary.notAnswering(graph, ANSWER_WITHIN),
                listing.get(graph).map(ListedGraph::details).orElse(ListedGraph.Details.UNKNOWN));
    }

    private void put(ListedGraph graph) {
        remove(graph.id());
        listing.put(graph);
    }

    private void remove(GraphId graph) {
        listing.remove(graph);
        outdated.remove(graph);
        awake.remove(graph);
    }

    private static <T> T await(CompletionStage<T> stage) {
        return Results.await(Delays.orTimeout(
                stage.toCompletableFuture().thenApply(value -> value), INDEX_WITHIN.toSeconds(), TimeUnit.SECONDS));
    }
}
