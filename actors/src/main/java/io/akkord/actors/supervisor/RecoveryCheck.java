package io.akkord.actors.supervisor;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.persistence.typed.EventAdapter;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.RecoveryCompleted;
import akka.persistence.typed.RecoveryFailed;
import akka.persistence.typed.SnapshotAdapter;
import akka.persistence.typed.SnapshotCompleted;
import akka.persistence.typed.SnapshotSelectionCriteria;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.Effect;
import akka.persistence.typed.javadsl.EffectBuilder;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.Recovery;
import akka.persistence.typed.javadsl.SignalHandler;
import io.akkord.actors.entity.Backlog;
import io.akkord.actors.entity.EntityJournals;
import io.akkord.actors.entity.Snapshots;
import io.akkord.actors.index.GraphPruner;
import io.akkord.actors.index.IndexEntry;
import io.akkord.actors.inline.InlineResults;
import io.akkord.actors.inline.JournalInlineResults;
import io.akkord.actors.protocol.CatalogueCommand;
import io.akkord.actors.protocol.ClientReply;
import io.akkord.actors.protocol.GraphCommand;
import io.akkord.actors.statistics.JournalMeter;
import io.akkord.api.GraphId;
import io.akkord.core.space.SnapshotRule;
import io.akkord.core.space.SpaceLevel;
import io.akkord.core.supervisor.UnrecordableEvent;
import io.akkord.core.supervisor.decision.Decision;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.persistence.chain.ChainedJournal;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.chain.KnownEnds;
import io.akkord.persistence.schema.EventSchema;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.GraphHistories;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Compares a replayed history with what this node knows of the graph, and reports the differences. For the supervisor's thread. */
record RecoveryCheck(ActorContext<GraphCommand> context, Environment environment, GraphId id, ChainedJournal<?> journal) {

    /** Whether the damage that the replay found may be gone at the next replay. */
    boolean isDoubtful() {
        boolean isDoubtful = environment.unreadable().isDoubtful(journal);
        if (isDoubtful) {
            context.getLog().info("graph {} is read once more, as this may pass: {}", id, journal.damage());
        }
        return isDoubtful;
    }

    /** Whether another node has taken the graph over. */
    boolean isSuperseded(long epoch) {
        boolean isSuperseded = environment.lives().isSuperseded(id.value(), epoch);
        if (isSuperseded) {
            context.getLog().warn("graph {} is in its epoch {}, which began on another node while this one believed to have"
                + " it: this node leaves it alone", id, epoch);
        }
        return isSuperseded;
    }

    /** Whoever knows a later epoch than the journal, which has every epoch before anybody hears of it, knows of a loss. */
    void tellLoss(SupervisorShell live, long recorded, long latest) {
        Optional<KnownEnds.Loss> loss = journal.loss();
        // A history of which nothing is left may have been pruned on another node.
        if ((loss.isPresent() && journal.head().number() > 0) || latest > recorded) {
            live.endLost(
                    latest,
                    new GraphEvent.EventsLost(
                            loss.map(KnownEnds.Loss::first).orElse(0L),
                            loss.map(KnownEnds.Loss::last).orElse(0L),
                            System.currentTimeMillis()));
        }
    }

    /** The journal plugin itself could not read; the supervisor ends, and the next one says so for a while. */
    void onUnreadable(Throwable failure) {
        context.getLog().error("the journal of graph {} cannot be read", id, failure);
        environment
                .unreadable()
                .add(
                        id.value(),
                        Damage.unreadable(
                                GraphHistories.idOf(id), journal.head().number(), failure),
                        failure);
    }

}
