package io.akkord.actors.supervisor;

import akka.actor.typed.Behavior;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.persistence.chain.ChainedJournal;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.store.ReadFailures;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Graphs whose journals the plugin could not read: their supervisors ended while they recovered, and nobody was
 * answered. For a few seconds another behavior stands in and answers with what was found; then reading is tried again.
 * And gaps in journals that were read only once. Safe for use by several threads.
 */
public final class UnreadableJournals {

    private record Finding(Damage damage, long nanos) {
        boolean isRecent() {
            return System.nanoTime() - nanos < RefusingReplies.STANDING_IN.toNanos();
        }
    }

    private final Map<String, Finding> findings = new ConcurrentHashMap<>();
    /** The last gap that a replay has found, by persistence id. */
    private final Map<String, Damage> gaps = new ConcurrentHashMap<>();

    /** Notes why a journal could not be read, if the failure proves damage. */
    void add(String graph, Damage damage, Throwable failure) {
        if (!ReadFailures.isDamage(failure)) {
            return;
        }
        findings.values().removeIf(finding -> !finding.isRecent());
        findings.put(graph, new Finding(damage, System.nanoTime()));
    }

    /**
     * Whether a history has to be replayed once more before its damage is believed. A database is read piece by piece: if the
     * oldest events are deleted meanwhile, the next piece begins behind them, and there seems to be a gap. The next replay
     * finds a real one again.
     */
    public boolean isDoubtful(ChainedJournal<?> journal) {
        return journal.isShared()
                && journal.damage()
                        .filter(found -> found.kind() == Damage.Kind.GAP)
                        .filter(found -> !found.equals(gaps.put(found.persistenceId(), found)))
                        .isPresent();
    }

    /** What was found in the last few seconds. */
    Optional<Damage> recent(String graph) {
        return Optional.ofNullable(findings.get(graph))
                .filter(Finding::isRecent)
                .map(Finding::damage);
    }

    /** Answers every command with the damage until it is time to try again. */
    static Behavior<GraphCommand> refusing(String graph, Damage damage) {
        return RefusingReplies.briefly(graph, new ClientReply.Damaged(damage.message()));
    }
}
