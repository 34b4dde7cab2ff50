package io.akkord.legacy.stream;

import io.akkord.api.GraphHandle;
import io.akkord.api.Results;
import io.akkord.api.TaskStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What rounds of release 0.2 that did not complete have recorded, and the next one has to do in the same way.
 *
 * @param origin of a stream of which no round has completed
 * @param batches that follow the last completed round
 * @param firstUnwritten number of the first batch of which the sink may not know
 */
record Unfinished(Optional<Progress> origin, List<Batch> batches, long firstUnwritten) {

    static final Unfinished NOTHING = new Unfinished(Optional.empty(), List.of(), 0);

    /**
     * @param rounds have ended
     * @param first number of the batch behind the last completed round
     */
    static Unfinished of(List<GraphHandle<Map<String, Object>>> rounds, long first) {
        Optional<Progress> origin = Optional.empty();
        SortedMap<Long, Batch> batches = new TreeMap<>();
        long firstUnwritten = 0;
        for (GraphHandle<Map<String, Object>> round : rounds) {
            Set<String> recorded = Results.await(round.tasks()).stream()
                    .filter(task -> task.state() == TaskStatus.State.COMPLETED)
                    .map(TaskStatus::key)
                    .collect(Collectors.toSet());
            if (recorded.contains(LegacyGraph.ORIGIN)) {
                origin = Optional.of((Progress) Results.await(round.result(LegacyGraph.ORIGIN)));
            }
            for (int step = 0; recorded.contains(LegacyGraph.PLAN + step); step++) {
                Batch batch = (Batch) Results.await(round.result(LegacyGraph.PLAN + step));
                batches.put(batch.number(), batch);
                if (recorded.contains(LegacyGraph.WRITE + step)) {
                    firstUnwritten = Math.max(firstUnwritten, batch.number() + 1);
                }
            }
        }
        return new Unfinished(origin, List.copyOf(batches.tailMap(first).values()), firstUnwritten);
    }
}
