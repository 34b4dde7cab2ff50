package io.akkord.api;

import java.util.EnumSet;
import java.util.Set;

/** Which graphs {@link Session#graphs(GraphFilter)} lists. Immutable. */
public final class GraphFilter {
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

    /** Only those whose id begins with this. Spaces and control characters are escaped as {@link GraphId#of} escapes them. */
    public GraphFilter withPrefix(String value) {
        return new GraphFilter(value, states);
    }

    /** Only those in one of these states. */
    public GraphFilter withStates(GraphStatus.State first, GraphStatus.State... others) {
        return new GraphFilter(given, EnumSet.of(first, others));
    }

    /** The text with which every id begins that {@link #accepts} has to see: at most the first 87 bytes of the prefix. */
    public String prefix() {
        return kept;
    }

    public Set<GraphStatus.State> states() {
        return states;
    }

    /** @throws IllegalArgumentException if the graph's id keeps too little of its name to compare it with the prefix */
    public boolean accepts(GraphStatus graph) {
        if (states.contains(graph.state())
                && graph.id().hasHashAfter(kept)
                && !prefix.equals(kept)
                && !prefix.startsWith(kept + "#")) {
            throw new IllegalArgumentException("the id " + graph.id() + " keeps only the first " + GraphId.KEPT_BYTES
                    + " bytes of its name, so it cannot be compared with a longer prefix; give a shorter prefix");
        }
        return graph.id().value().startsWith(prefix) && states.contains(graph.state());
    }
}
