package io.akkord.stream.round;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.TaskStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The tasks of a round at one moment, and the results of those that had completed. */
public record RecordedRound(GraphHandle<Map<String, Object>> handle, Map<String, TaskStatus.State> tasks) {

    static RecordedRound of(Session session, GraphStatus round) {
        GraphHandle<Map<String, Object>> handle = session.attach(round.id());
        Map<String, TaskStatus.State> tasks = new HashMap<>();
        Results.await(handle.tasks()).forEach(task -> tasks.put(task.key(), task.state()));
        return new RecordedRound(handle, tasks);
    }

    boolean has(String key) {
        return tasks.get(key) == TaskStatus.State.COMPLETED;
    }

    <T> T get(String key, Class<T> type) {
        return type.cast(Results.await(handle.result(key)));
    }

    /** The results of the first steps, which are fetched at the same time. */
    <T> List<T> getAll(String prefix, int steps, Class<T> type) {
        List<CompletionStage<Object>> results = IntStream.range(0, steps)
                .mapToObj(step -> handle.result(prefix + step))
                .toList();
        return results.stream().map(result -> type.cast(Results.await(result))).toList();
    }

    /** The keys of the tasks that should be recorded before the round is cancelled: its start, and writes that may have begun. */
    List<String> underWay() {
        Stream<String> writes = IntStream.iterate(0, step -> has(RoundKeys.COMMIT + step), step -> step + 1)
                .mapToObj(step -> RoundKeys.WRITE + step);
        return Stream.concat(Stream.of(RoundKeys.ORIGIN, RoundKeys.JOB), writes)
                .filter(key -> tasks.containsKey(key) && !has(key))
                .toList();
    }
}
