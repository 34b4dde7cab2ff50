package io.akkord.persistence.manage;

import io.akkord.api.internal.StandingGraphs;
import io.akkord.core.space.RetentionPolicy;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.GraphHistories;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The graphs of a journal, by how they stand.
 *
 * @param graphs all that are there, whatever their state
 * @param ended those that have ended and are intact
 * @param freeIds ids whose graph was deleted
 * @param halfDeleted those of them whose deletion was broken off: its last step, to delete the events before, is not done
 */
public record GraphCensus(
        Set<String> graphs, List<RetentionPolicy.Ended> ended, List<String> freeIds, List<String> halfDeleted) {

    /** Reads all histories. */
    public static GraphCensus of(GraphJournal histories) {
        GraphCensus census = new GraphCensus(new TreeSet<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (String id : histories.persistenceIds()) {
            if (GraphHistories.isGraph(id) && histories.highestSequenceNumber(id) > 0) {
                histories.readAgainIfChanged(id, () -> census.add(histories, id));
            }
        }
        return census;
    }

    /** The graphs that need not be kept, the oldest first. */
    public List<String> expired(RetentionPolicy policy, long nowMillis) {
        return policy.expired(ended, nowMillis).stream()
                // When they were used last only a running catalogue says.
                .filter(graph -> !StandingGraphs.isScattered(graph))
                .toList();
    }

    private void add(GraphJournal histories, String id) {
        String graph = GraphHistories.graphOf(id).value();
        long[] endedAt = new long[1];
        boolean[] free = new boolean[1];
        int[] events = new int[1];
        Optional<Damage> damage = histories.forEach(id, GraphEventSchema.INSTANCE, stored -> {
            events[0]++;
            free[0] = stored.event() instanceof GraphEvent.GraphPruned;
            switch (stored.event()) {
                case GraphEvent.GraphCompleted _ -> endedAt[0] = stored.wallMillis();
                case GraphEvent.GraphResumed _ -> endedAt[0] = 0;
                case GraphEvent.GraphCancelled _,
                        GraphEvent.OfEpoch _,
                        GraphEvent.OfSubmission _,
                        GraphEvent.OfAttempt _,
                        GraphEvent.OfIntervention _,
                        GraphEvent.OfResult _,
                        GraphEvent.OfWorker _,
                        GraphEvent.OfCall _,
                        GraphEvent.OfChoice _,
                        GraphEvent.OfWait _,
                        GraphEvent.OfCode _,
                        GraphEvent.OfControl _,
                        GraphEvent.OfSchedule _,
                        GraphEvent.OfHistory _ -> {}
            }
        });
        if (free[0] && damage.isEmpty()) {
            freeIds.add(graph);
            if (events[0] > 1) {
                halfDeleted.add(graph);
            }
            return;
        }
        graphs.add(graph);
        if (damage.isEmpty() && endedAt[0] > 0) {
            ended.add(new RetentionPolicy.Ended(graph, endedAt[0]));
        }
    }
}
