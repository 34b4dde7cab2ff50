package io.akkord.execution.inline;

import io.akkord.api.EffectToken;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.worker.state.TaskRow;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Selects the attempts whose completion a test wants to lose, as if their worker had crashed just before reporting it. */
public final class LostCompletions {
    private final Set<EffectToken> lost = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean next = new AtomicBoolean();
    private volatile @Nullable Predicate<String> keys;

    /** Selects the user's operation that is running, or else the next one. */
    public void loseNext() {
        next.set(true);
    }

    /** Selects one attempt of each task with such a key. */
    public void loseOnceIn(Predicate<String> selected) {
        keys = selected;
    }

    boolean isLost(TaskRow row, OperationSpec operation, Supplier<String> key) {
        Predicate<String> selected = keys;
        return switch (operation.kind()) {
            case CALL, FOLD, FUSED, GROW, GROW_FROM_PARTS ->
                next.getAndSet(false) || (selected != null && selected.test(key.get()) && lost.add(row.effectToken()));
            default -> false;
        };
    }
}
