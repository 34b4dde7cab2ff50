package io.akkord.api;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The values of tasks that were {@linkplain Session#computeAll computed together}. Safe for use by several threads. */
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
     * The value of one of them.
     *
     * @throws IllegalArgumentException if this very object was not among them
     */
    @SuppressWarnings("unchecked") // the task says what it returns
    public <T> T get(Task<T> task) {
        Integer place = places.get(task);
        if (place == null) {
            throw new IllegalArgumentException(
                    task + " was not computed here; ask with the very object that computeAll was given");
        }
        return (T) values.get(place);
    }
}
