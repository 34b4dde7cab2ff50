package io.akkord.core.graph.compiler;

import io.akkord.api.Task;
import io.akkord.api.internal.ExchangeInputs;
import io.akkord.api.internal.GraphFeature;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Chooses among the {@linkplain Task#former() variants} of a task, and between an exchange and its edges, by the graph's version. */
final class Supersessions {

    private final ValueEncoder encoder;

    private @Nullable Boolean keepsExchanges;
    private @Nullable IdentityHashMap<Task<?>, Task<?>> chosen;

    Supersessions(ValueEncoder encoder) {

        this.encoder = encoder;
    }

    /** Returns the inputs to compile. Without {@link GraphFeature#EXCHANGES}, an exchange has an edge for each pair. */
    List<Task<?>> inputsOf(Task<?> task) {
        return readsExchange(task) ? ((ExchangeInputs) task.inputs()).compact() : task.inputs();
    }

    /** Whether the task is compiled with an exchange among its inputs. */
    boolean readsExchange(Task<?> task) {
        if (!(task.inputs() instanceof ExchangeInputs)) {
            return false;
        }
        if (keepsExchanges == null) {

            keepsExchanges = GraphFeature.EXCHANGES.isIn(encoder.graphVersion());
        }
        return keepsExchanges;
    }

    Task<?> choose(Task<?> task) {
        if (task.former().isEmpty()) {
            return task;
        }
        if (chosen == null) {
            chosen = new IdentityHashMap<>();
        }
        return chosen.computeIfAbsent(task, this::variantOf);
    }

    private Task<?> variantOf(Task<?> task) {
        return task.former()
                .flatMap(former -> former.in(encoder.graphVersion()))
                .<Task<?>>map(variant -> variant.inPlaceOf(task))
                .orElse(task);
    }
}
