package io.akkord.core.graph.compiler;

import io.akkord.api.Task;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/** Chooses between a task and the {@linkplain Task#former() former one} that it supersedes. */
final class Supersessions {

    private final boolean takesFormer;
    private @Nullable IdentityHashMap<Task<?>, Task<?>> chosen;

    Supersessions(boolean takesFormer) {
        this.takesFormer = takesFormer;
    }

    Task<?> choose(Task<?> task) {
        if (task.former().isEmpty()) {
            return task;
        }
        if (chosen == null) {
            chosen = new IdentityHashMap<>();
        }
        if (!chosen.containsKey(task)) {
            chosen.put(task, takesFormer ? task.former().get().inPlaceOf(task) : task);
        }
        return chosen.get(task);
    }

    boolean hadChoice() {
        return chosen != null;
    }
}
