package io.akkord.actors.index;

import akka.actor.typed.javadsl.ActorContext;
import io.akkord.actors.entity.Backlog;
import io.akkord.actors.inline.JournalInlineResults;
import io.akkord.actors.node.NodeSettings;
import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.core.name.NameRecord;
import io.akkord.core.name.PrunedGraph;
import io.akkord.core.name.RestingGraph;
import io.akkord.core.name.UserNames;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.space.RetentionPolicy;
import io.akkord.core.supervisor.TaskResult;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.index.IndexCodec;
import io.akkord.persistence.store.GraphIndex;
import io.akkord.persistence.store.IndexUnusableException;
import io.akkord.persistence.store.StoredName;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the index of the journal has of one graph. A graph without a history may be one that was pruned, so the record
 * of its name is looked up before anything begins. While the index or the {@link GraphPruner} is at work, the command and
 * all behind it are held back. For the supervisor's thread.
 */
public final class IndexEntry {

    private static final Logger LOG = LoggerFactory.getLogger(IndexEntry.class);

    /** After that the supervisor ends, and whoever waits asks again. */
    private static final long PATIENCE_SECONDS = 30;

    /** What the supervisor is to do with a command. */
    public enum Step {
        GO_ON,
        /** It was answered, or is handed over again later. */
        NOTHING,
        /** It was answered by the record of the name, for which no supervisor needs to stay. */
        ANSWERED_AS_PRUNED,
        /** The graph was pruned, and the supervisor ends. */
        GONE,
        /** The journal is away, or has another history than this supervisor knows. */
        END
    }

    private final Backlog<GraphCommand> backlog;
    private final GraphId id;
    private final GraphIndex index;
    private final NodeSettings settings;
    private final RetentionPolicy retention;
    private final PrunedGraph pruned = new PrunedGraph();

    /** Under way for the command that is held back. */
    private @Nullable CompletableFuture<Optional<StoredName>> asked;

    private @Nullable CompletableFuture<GraphPruner.Outcome> pruning;

    /** A record that was found is looked up again for each command, because a deletion does not tell the supervisor. */
    private boolean isFree;

    /** @param isNew whether the journal is known to have nothing of the graph */
    public IndexEntry(
            ActorContext<GraphCommand> context,
            Backlog<GraphCommand> backlog,
            GraphId id,
            NodeSettings settings,
            boolean isNew) {
        this.backlog = backlog;
        this.id = id;
        this.index = JournalIndex.of(context.getSystem());
        this.settings = settings;
        this.retention = settings.coordinator().retention();
        this.isFree = isNew || !UserNames.mayBe(id);
    }

    /** For a command to a graph that has no history: answers it if the name is taken all the same. */
    public Step beforeBeginning(GraphCommand command) {
        isFree |= PrunedGraph.submitsWithoutName(id, command);
        if (isFree || !(command instanceof GraphCommand.OfClient client)) {
            return Step.GO_ON;
        }
        try {
            return await(command, found -> answer(found, command, client.replyTo()));
        } catch (IndexUnusableException e) {
            // A deletion begins with a cancellation, and must be able to remove a damaged record.
            if (command instanceof GraphCommand.CancelGraph) {
                return Step.GO_ON;
            }
            client.replyTo().tell(new ClientReply.Damaged(String.valueOf(e.getMessage())));
            return Step.NOTHING;
        }
    }

    /** A record that has expired is deleted, because a shared journal begins no graph whose name has a record. */
    private CompletionStage<Optional<StoredName>> lookUp() {
        return index.name(id).thenCompose(found -> {
            Optional<Long> expired = found.map(name -> IndexCodec.decode(name).endedMillis())
                    .filter(ended -> !retention.protectsName(ended, System.currentTimeMillis()));
            return expired.map(ended -> index.freeName(id, ended).thenApply(freed -> Optional.<StoredName>empty()))
                    .orElseGet(() -> CompletableFuture.completedStage(found));
        });
    }

    private Step answer(Optional<StoredName> found, GraphCommand command, Recipient<ClientReply> client) {
        Optional<NameRecord> name = found.map(IndexCodec::decode);
        isFree = name.isEmpty();
        name.ifPresent(record -> client.tell(pruned.answer(record, command)));
        return isFree ? Step.GO_ON : Step.ANSWERED_AS_PRUNED;
    }

    /** Whether the present command was held back for the pruner, whose outcome has to be taken now. */
    public boolean isPruning() {
        return pruning != null;
    }

    /**
     * Has the pruner delete a graph that has ended.
     *
     * @param head the last event that is committed
     */
    public Step prune(
            GraphCommand.PruneGraph prune,
            GraphView state,
            ChainPosition head,
            GraphPruner pruner,
            JournalInlineResults inline) {
        CompletableFuture<GraphPruner.Outcome> outcome = pruning;
        pruning = null;
        if (outcome != null) {
            return outcome.join() == GraphPruner.Outcome.GONE ? Step.GONE : Step.END;
        }
        if (!state.isEnded()) {
            return Step.GO_ON;
        }
        if (state.eventNumber() == head.number()) {
            outcome = pruner.prune(id, PruningPlan.of(id, state, head, settings, places -> values(places, inline)));
            pruning = outcome;
            backlog.repeatAfter(outcome, prune);
        }
        // A state that is ahead of the journal is recorded first, and whoever wants the graph pruned asks again.
        return Step.NOTHING;
    }

    private static CompletionStage<Map<Integer, byte[]>> values(
            Collection<TaskResult.InJournal> places, JournalInlineResults inline) {
        return inline.read(
                        places.stream().mapToInt(TaskResult.InJournal::task).toArray(),
                        places.stream()
                                .mapToLong(TaskResult.InJournal::eventNumber)
                                .toArray())
                .thenApply(JournalInlineResults.Values::byTask);
    }

    /** Asks when a command comes first, and takes the answer when the backlog hands that command over again. */
    private Step await(GraphCommand command, Function<Optional<StoredName>, Step> then) {
        CompletableFuture<Optional<StoredName>> answer = asked;
        if (answer == null) {
            answer = lookUp().toCompletableFuture();
            if (settings.storage().backend().isShared()) {
                answer = Delays.orTimeout(answer, PATIENCE_SECONDS, TimeUnit.SECONDS);
            }
            asked = answer;
            backlog.repeatAfter(answer, command);
            return Step.NOTHING;
        }
        asked = null;
        try {
            return then.apply(answer.join());
        } catch (CompletionException e) {
            if (Results.causeOf(e) instanceof IndexUnusableException lasting) {
                throw lasting;
            }
            LOG.warn(
                    "graph {} is read again, as the index has not answered: {}",
                    id,
                    Results.causeOf(e).toString());
            return Step.END;
        }
    }

    /**
     * Notes the status of a graph that has ended or is passivated. If that is lost, its history is read once more.
     *
     * @param lastEvent the last one that is committed; nothing is noted of a state that is ahead of it
     */
    public void rest(GraphView state, long lastEvent) {
        if (state.eventNumber() == lastEvent) {
            RestingGraph.of(id, state)
                    .ifPresent(graph -> logFailure(index.rest(id, lastEvent, IndexCodec.encode(graph))));
        }
    }

    /** See {@link GraphIndex#erased}; if that is lost, it costs some bytes. */
    public void erased(long lastEvent, boolean wholly) {
        logFailure(index.erased(id, lastEvent, wholly));
    }

    private void logFailure(CompletionStage<Void> change) {

        change.whenComplete((done, error) -> {
            if (error != null) {
                LOG.debug("the index entry of graph {} stays as it is", id, error);
            }
        });
    }
}
