package io.akkord.core.load;

import io.akkord.api.TaskOptions;
import java.util.Map;

/** What a task occupies while it runs: a slot or a thread for declared steps, and named resources. */
public record Footprint(boolean step, Map<String, Integer> resources) {
    public static final Footprint SLOT = new Footprint(false, Map.of());
    public static final Footprint STEP = new Footprint(true, Map.of());

    public static Footprint of(boolean isStep, TaskOptions options) {
        if (options.resources().isEmpty()) {
            return isStep ? STEP : SLOT;
        }
        return new Footprint(isStep, options.resources());
    }

    /** Returns the number of slots that the task occupies. */
    public int slots() {
        return step ? 0 : 1;
    }
}
