package io.akkord.core.graph;

import io.akkord.api.EffectToken;
import io.akkord.api.GraphId;

/**
 * The incarnation of a graph is a number that is recorded with its submission, and tells it from deleted graphs of the
 * same name. It is 0 if the id is nobody else's, and of graphs that 0.1.0 began.
 */
public final class GraphIncarnation {

    private GraphIncarnation() {}

    /** Returns the token of a task that has none of the {@link TokenMarks}. */
    static EffectToken token(String graph, long life, int task) {
        String mark = life == 0 ? "" : "~" + Long.toUnsignedString(life, Character.MAX_RADIX);
        return new EffectToken(new GraphId(graph).key() + mark, task);
    }
}
