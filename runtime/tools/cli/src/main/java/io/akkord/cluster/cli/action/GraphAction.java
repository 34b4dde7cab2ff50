package io.akkord.cluster.cli.action;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphStatus;
import io.akkord.core.admin.GraphSummary;
import java.util.function.Supplier;

/** Something that an operator does to a graph. {@link GraphActions} has them all. */
public interface GraphAction {
    /** The graph is not in a state in which the action would change it. */
    final class NotApplicableException extends AkkordException {
        NotApplicableException(GraphSummary graph, String why) {
            super("graph " + graph.status().id() + " " + why);
        }
    }

    /**
     * Checks what can be checked without changing or waking the graph, which is all that a dry run does.
     *
     * @return what carries the action out, and gives the status when the journal holds it
     * @throws NotApplicableException if there is nothing to do
     */
    Supplier<GraphStatus> prepare(Operator operator, GraphSummary graph);
}
