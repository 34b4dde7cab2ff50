package io.akkord.core.supervisor.host;

import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.event.InlineBatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The inline results of a graph without a journal. They stay in their batches, because thousands of small objects would occupy the
 * garbage collector long after the graph's end.
 */
public final class UnjournaledHistory implements GraphHistory {
    private final Map<Long, InlineBatch> byEvent = new HashMap<>();

    @Override
    public void readResults(int[] tasks, long[] events, Consumer<StoreAnswer<Map<Integer, byte[]>>> answer) {
        answer.accept(GraphHistory.collect(tasks, events, event -> byEvent.getOrDefault(event, InlineBatch.NONE)));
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
