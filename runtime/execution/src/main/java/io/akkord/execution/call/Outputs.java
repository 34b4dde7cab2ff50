package io.akkord.execution.call;

import io.akkord.api.Task;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Carries the outputs of a graph through a call, which has one. */
final class Outputs {

    private Outputs() {}

    @SuppressWarnings("unchecked") // a task only gives values
    static Task<?> asOne(Collection<? extends Task<?>> outputs) {
        List<Task<Object>> all =
                outputs.stream().map(task -> (Task<Object>) task).toList();
        return all.size() == 1 ? all.get(0) : Task.gather(all);
    }

    /** @param answer the value of {@link #asOne} */
    static Map<String, Object> byName(List<String> names, Object answer) {
        Map<String, Object> values = new LinkedHashMap<>();
        for (int i = 0; i < names.size(); i++) {
            values.put(names.get(i), names.size() == 1 ? answer : ((List<?>) answer).get(i));
        }
        return Collections.unmodifiableMap(values);
    }
}
