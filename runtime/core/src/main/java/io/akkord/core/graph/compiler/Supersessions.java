package io.akkord.core.graph.compiler;

import io.akkord.api.Task;
import io.akkord.api.internal.ClusterFeature;
import io.akkord.api.internal.ExchangeInputs;
import io.akkord.api.internal.FormerTask;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Chooses among the {@linkplain Task#former() variants} of a task, and between an exchange and its edges, by the graph's version. */
final class Supersessions {
    private final IntSupplier graphVersion;
    private final ValueEncoder encoder;
    private int version;
    private int newestChoice;
    private @Nullable Boolean keepsExchanges;
    private @Nullable IdentityHashMap<Task<?>, Task<?>> chosen;

    Supersessions(IntSupplier graphVersion, ValueEncoder encoder) {
        this.graphVersion = graphVersion;
        this.encoder = encoder;
    }

    private int version() {
        if (version == 0) {
            version = graphVersion.getAsInt();
        }
        return version;
    }

    private void dependsOn(ClusterFeature feature) {
        if (feature.isIn(version())) {
            newestChoice = Math.max(newestChoice, feature.version());
        }
    }

    /** Returns the inputs to compile. Without {@link ClusterFeature#EXCHANGES}, an exchange has an edge for each pair. */
    List<Task<?>> inputsOf(Task<?> task) {
        return readsExchange(task) ? ((ExchangeInputs) task.inputs()).compact() : task.inputs();
    }

    /** Whether the task is compiled with an exchange among its inputs. */
    boolean readsExchange(Task<?> task) {
        if (!(task.inputs() instanceof ExchangeInputs)) {
            return false;
        }
        if (keepsExchanges == null) {
            dependsOn(ClusterFeature.EXCHANGES);
            keepsExchanges = ClusterFeature.EXCHANGES.isIn(Math.min(version(), encoder.clusterVersion()));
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
        FormerTask former = task.former().orElseThrow();
        former.variants().forEach(variant -> dependsOn(variant.before()));
        return former.in(version())
                .<Task<?>>map(variant -> variant.inPlaceOf(task))
                .orElse(task);
    }

    OptionalInt formerVersion() {
        return newestChoice == 0 ? OptionalInt.empty() : OptionalInt.of(newestChoice - 1);
    }
}
