package io.akkord.execution.check;

import io.akkord.api.GraphId;
import io.akkord.execution.value.type.UndecodableException;
import java.util.Locale;

/**
 * Why a graph would stop under new code, or why that cannot be told.
 *
 * @param task the key of the task; empty if the obstacle concerns the whole graph
 */
public record Obstacle(GraphId graph, String task, Reason reason, String message) {

    /** Scripts and tests rely on the {@linkplain #code codes}. */
    public enum Reason {
        DIVERGES,
        THROWS,
        MISSING_CODE,
        UNDECODABLE,
        CHANGED_CODE,
        CANNOT_TELL;

        public String code() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Classifies a failure to load the code of a task or one of its values. */
    static Reason reasonOf(Throwable thrown) {
        if (thrown instanceof StoredGraph.UnreadableException) {
            return Reason.CANNOT_TELL;
        }
        return thrown instanceof UndecodableException ? Reason.UNDECODABLE : Reason.MISSING_CODE;
    }

    @Override
    public String toString() {
        return graph + (task.isEmpty() ? "" : ", task " + task) + ": " + reason.code() + ": " + message;
    }
}
