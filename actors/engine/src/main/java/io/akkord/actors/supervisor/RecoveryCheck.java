package io.akkord.actors.supervisor;

import io.akkord.api.GraphId;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.host.Supervisor;
import io.akkord.persistence.chain.ChainedJournal;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.chain.KnownEnds;
import io.akkord.persistence.store.GraphHistories;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares a replayed history with what this node knows of the graph, and reports the differences. For the supervisor's thread. */
record RecoveryCheck(Environment environment, GraphId id, ChainedJournal<?> journal) {

    private static final Logger LOG = LoggerFactory.getLogger(RecoveryCheck.class);

    /** Whether the damage that the replay found may be gone at the next replay. */
    boolean isDoubtful() {
        boolean isDoubtful = environment.unreadable().isDoubtful(journal);
        if (isDoubtful) {
            LOG.info("graph {} is being read again, because the problem may be temporary: {}", id, journal.damage());
        }
        return isDoubtful;
    }

    /** Whether another node has taken the graph over. */
    boolean isSuperseded(long epoch) {
        boolean isSuperseded = environment.lives().isSuperseded(id.value(), epoch);
        if (isSuperseded) {
            LOG.warn(
                    "graph {} was taken over by another node in epoch {}, so this node no longer supervises it",
                    id,
                    epoch);
        }
        return isSuperseded;
    }

    /** Whoever knows a later epoch than the journal, which has every epoch before anybody hears of it, knows of a loss. */
    void tellLoss(Supervisor live, long recorded, long latest) {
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
        LOG.error("the journal of graph {} cannot be read", id, failure);
        environment
                .unreadable()
                .add(
                        id.value(),
                        Damage.unreadable(
                                GraphHistories.idOf(id), journal.head().number(), failure),
                        failure);
    }
}
