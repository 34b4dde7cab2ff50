package io.akkord.core.supervisor.host;

import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.event.InlineBatch;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/** The recorded events of one graph. Answers may be given on any thread. */
public interface GraphHistory {
    /**
     * Reads results that stand in events. The answer leaves out those that are not there.
     *
     * @param events the number of the event for each task
     */
    void readResults(int[] tasks, long[] events, Consumer<StoreAnswer<Map<Integer, byte[]>>> answer);

    /** Returns a result if it is at hand without reading. */
    default Optional<byte[]> recent(int task, long event) {
        return Optional.empty();
    }

    /** Events have been committed, the first one under this number. */
    default void recorded(List<GraphEvent> events, long firstNumber) {}

    /** Deletes the events that a compaction has made unnecessary. */
    default void deleteBefore(long event) {}

    /** Whether other nodes write to the same journal, so that a missing event means that the supervisor is out of date. */
    default boolean isShared() {
        return false;
    }

    /** Gives the time of the first event, or 0 if that is not known. */
    default void readBeginning(LongConsumer wallMillis) {
        wallMillis.accept(0);
    }

    /** Implements {@link #readResults} for events that are in memory. */
    static StoreAnswer<Map<Integer, byte[]>> collect(int[] tasks, long[] events, LongFunction<InlineBatch> batches) {
        Set<Integer> wanted = Arrays.stream(tasks).boxed().collect(Collectors.toSet());
        Map<Integer, byte[]> found = new HashMap<>();
        Arrays.stream(events).distinct().forEach(event -> batches.apply(event).collect(wanted, found));
        return new StoreAnswer.Done<>(found);
    }
}
