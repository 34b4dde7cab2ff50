package io.akkord.stream.internal.job;

import io.akkord.stream.internal.operator.KeyedOperator;
import io.akkord.stream.internal.plan.Head;
import io.akkord.stream.internal.state.DeclaredTypes;
import java.util.List;
import java.util.Optional;

/** A source or a keyed operator, with the edges that leave it. */
public sealed interface Stage {

    List<Edge> edges();

    record Read(Head.Read head, List<Edge> edges) implements Stage {
        boolean isSorted() {
            return head.time().isPresent() && edges.stream().allMatch(Edge.ToOperator.class::isInstance);
        }
    }

    /**
     * @param name the user's name for its state, or the empty string
     * @param functions the {@link FunctionHash} of the operator and of all between it and its sources
     */
    record Keyed(
            KeyedOperator operator,
            String name,
            DeclaredTypes declared,
            List<Edge> edges,
            Optional<Long> functions,
            Optional<Code> code)
            implements Stage {}

    /**
     * Hashes that cover the instructions of functions too.
     *
     * @param all covers the same functions as {@link Keyed#functions}
     * @param keys covers the key function of each side
     */
    record Code(long all, List<Long> keys) {}
}
