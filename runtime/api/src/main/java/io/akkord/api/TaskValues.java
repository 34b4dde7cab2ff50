package io.akkord.api;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Holds the typed results of the tasks that {@link Session#computeAll} computed. This class is thread-safe. */
public final class TaskValues {
    private final Map<Task<?>, Integer> places = new HashMap<>();
    private final List<?> values;

    TaskValues(List<Task<?>> tasks, List<?> values) {
        this.values = values;
        for (int i = 0; i < tasks.size(); i++) {
            places.put(tasks.get(i), i);
        }
    }

    /**
     * Returns the result of one of the computed tasks.
     *
     * @throws IllegalArgumentException if this task instance was not passed to {@code computeAll}
     */
    @SuppressWarnings("unchecked") // the task says what it returns
    public <T> T get(Task<T> task) {
        Integer place = places.get(task);
        if (place == null) {
            throw new IllegalArgumentException(
                    task + " was not computed here; use the same Task instance that you passed to computeAll");
        }
        return (T) values.get(place);
    }
}
