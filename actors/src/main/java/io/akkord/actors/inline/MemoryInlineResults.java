package io.akkord.actors.inline;

import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.event.InlineBatch;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * Inline results of a graph without a journal, kept as long as the graph, and as they came: thousands of small objects for
 * each graph would occupy the garbage collector long after its end. For the supervisor's thread.
 */
public final class MemoryInlineResults implements InlineResults {

    private final Map<Long, InlineBatch> byEvent = new HashMap<>();

    @Override
    public CompletionStage<Values> read(int[] tasks, long[] eventNumbers) {
        Set<Integer> wanted = Arrays.stream(tasks).boxed().collect(Collectors.toSet());
        Map<Integer, byte[]> found = new HashMap<>();
        Arrays.stream(eventNumbers).distinct().forEach(event -> byEvent.getOrDefault(event, InlineBatch.NONE)
                .collect(wanted, found));
        return CompletableFuture.completedFuture(new Values(found));
    }

    @Override
    public void recorded(List<GraphEvent> events, long firstNumber) {
        for (int i = 0; i < events.size(); i++) {
            InlineBatch batch = InlineBatch.of(events.get(i));
            if (!batch.isEmpty()) {
                byEvent.put(firstNumber + i, batch);
            }
        }
    }
}
