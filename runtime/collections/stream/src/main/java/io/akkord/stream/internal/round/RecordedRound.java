package io.akkord.stream.internal.round;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.TaskStatus;
import io.akkord.stream.internal.outbox.SinkProgress;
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

    public boolean has(String key) {
        return tasks.get(key) == TaskStatus.State.COMPLETED;
    }

    public <T> T get(String key, Class<T> type) {
        return type.cast(Results.await(handle.result(key)));
    }

    /** The number of first steps whose task with this prefix has completed. */
    public int count(String prefix) {
        int steps = 0;
        while (has(prefix + steps)) {
            steps++;
        }
        return steps;
    }

    boolean hasOutbox() {
        return tasks.keySet().stream()
                .anyMatch(key -> key.startsWith(RoundKeys.OUTPUT) || key.startsWith(RoundKeys.DELIVERY));
    }

    /** The last recorded progress of each sink that has any. */
    List<SinkProgress> deliveries() {
        return tasks.keySet().stream()
                .filter(key -> key.startsWith(RoundKeys.DELIVERY) && key.endsWith("-0") && has(key))
                .sorted()
                .map(key -> key.substring(0, key.length() - 1))
                .map(prefix -> get(prefix + (count(prefix) - 1), SinkProgress.class))
                .toList();
    }

    /** The results of the first steps, which are fetched at the same time. */
    public <T> List<T> getAll(String prefix, int steps, Class<T> type) {
        List<CompletionStage<Object>> results = IntStream.range(0, steps)
                .mapToObj(step -> handle.result(prefix + step))
                .toList();
        return results.stream().map(result -> type.cast(Results.await(result))).toList();
    }

    /** The keys of the tasks that should be recorded before the round is cancelled: its start, and writes that may have begun. */
    List<String> underWay() {
        int committed = count(RoundKeys.COMMIT);
        Stream<String> writes = IntStream.range(0, committed).mapToObj(step -> RoundKeys.WRITE + step);
        return Stream.concat(Stream.of(RoundKeys.ORIGIN, RoundKeys.JOB), writes)
                .filter(key -> tasks.containsKey(key) && !has(key))
                .toList();
    }
}
