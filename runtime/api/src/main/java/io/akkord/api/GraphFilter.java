package io.akkord.api;

import java.util.EnumSet;
import java.util.Set;

/**
 * Selects the graphs that {@link Session#graphs(GraphFilter)} lists. Filters are immutable.
 *
 * <pre>{@code
 * GraphFilter failed = GraphFilter.ALL.withPrefix("order-").withStates(GraphStatus.State.FAILED);
 * List<GraphStatus> orders = Results.await(akkord.graphs(failed));
 * }</pre>
 */
public final class GraphFilter {
    /** The filter that accepts every graph. */
    public static final GraphFilter ALL = new GraphFilter("", EnumSet.allOf(GraphStatus.State.class));

    private final String given;
    private final String prefix;

    /** As much of the prefix as the id of a long name keeps. */
    private final String kept;

    private final Set<GraphStatus.State> states;

    private GraphFilter(String prefix, Set<GraphStatus.State> states) {
        this.given = prefix;
        this.prefix = GraphId.escapeBlanks(prefix, Integer.MAX_VALUE);
        int mark = prefix.startsWith("~") ? 1 : 0;
        this.kept = GraphId.escapeBlanks(prefix, GraphId.KEPT_BYTES + mark);
        this.states = Set.copyOf(states);
    }

    /**
     * Returns a copy that accepts only graphs whose id starts with the prefix. Spaces and control characters are
     * escaped as in {@link GraphId#of}.
     */
    public GraphFilter withPrefix(String value) {
        return new GraphFilter(value, states);
    }

    /** Returns a copy that accepts only graphs in one of the given states. */
    public GraphFilter withStates(GraphStatus.State first, GraphStatus.State... others) {
        return new GraphFilter(given, EnumSet.of(first, others));
    }

    /**
     * Returns at most the first 87 bytes of the escaped prefix. Use this string to preselect the ids that
     * {@link #accepts} then checks.
     */
    public String prefix() {
        return kept;
    }

    /** Returns the graph states that this filter accepts. */
    public Set<GraphStatus.State> states() {
        return states;
    }

    /**
     * Returns whether a graph matches the prefix and the states of this filter.
     *
     * @throws IllegalArgumentException if the graph's id contains too little of its name to be compared with the prefix
     */
    public boolean accepts(GraphStatus graph) {
        if (states.contains(graph.state())
                && graph.id().hasHashAfter(kept)
                && !prefix.equals(kept)
                && !prefix.startsWith(kept + "#")) {
            throw new IllegalArgumentException("the id " + graph.id() + " keeps only the first " + GraphId.KEPT_BYTES
                    + " bytes of its name, so it cannot be compared with a longer prefix; use a shorter prefix");
        }
        return graph.id().value().startsWith(prefix) && states.contains(graph.state());
    }
}
