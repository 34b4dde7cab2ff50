package io.akkord.api;

import java.util.EnumSet;
import java.util.Set;

/** Which graphs {@link Session#graphs(GraphFilter)} lists. Immutable. */
public final class GraphFilter {
    public static final GraphFilter ALL = new GraphFilter("", EnumSet.allOf(GraphStatus.State.class));

    private final String prefix;
    private final Set<GraphStatus.State> states;

    private GraphFilter(String prefix, Set<GraphStatus.State> states) {
        this.prefix = prefix;
        this.states = Set.copyOf(states);
    }

    /** Only those whose id begins with this. Spaces and control characters are escaped as {@link GraphId#of} escapes them. */
    public GraphFilter withPrefix(String value) {
        return new GraphFilter(GraphId.escapeBlanks(value, Integer.MAX_VALUE), states);
    }

    /** Only those in one of these states. */
    public GraphFilter withStates(GraphStatus.State first, GraphStatus.State... others) {
        return new GraphFilter(prefix, EnumSet.of(first, others));
    }

    public String prefix() {
        return prefix;
    }

    public Set<GraphStatus.State> states() {
        return states;
    }

    public boolean accepts(GraphStatus graph) {
        return graph.id().value().startsWith(prefix) && states.contains(graph.state());
    }
}
