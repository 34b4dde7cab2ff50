package io.akkord.api.internal;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * Says which query a graph belongs to, so that tools can show the graphs of one query together. It is no part of a graph's content.
 *
 * @param id is the same for all graphs of the query
 * @param step what this graph does for the query, in one word
 * @param text the SQL text, without secrets
 */
public record QueryLabel(String id, String step, String text) {
    private static final ScopedValue<QueryLabel> CURRENT = TaskLocals.newScopedValue();

    /** The label for a graph that this thread submits now. */
    public static Optional<QueryLabel> current() {
        return Optional.ofNullable(TaskLocals.valueOf(CURRENT));
    }

    /** Gives this label to the graphs that the work submits in this thread. */
    public <T> T during(Supplier<T> work) {
        return ScopedValue.where(CURRENT, this).call(work::get);
    }

    public QueryLabel abbreviated(int length) {
        return new QueryLabel(id, step, UnicodeText.abbreviate(text, length, "…"));
    }
}
