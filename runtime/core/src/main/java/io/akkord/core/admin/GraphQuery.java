package io.akkord.core.admin;

import java.util.List;

/**
 * A search for graphs. An empty text or list does not restrict it.
 *
 * @param text is looked for in the id, the owner, the program, and the id and text of a query, in any case of letters
 * @param prefix the id begins with this
 * @param states words as {@link GraphSummary#word} gives them
 * @param sinceMillis the graph was submitted at this time or later
 */
public record GraphQuery(Scope scope, String text, String prefix, List<String> states, String owner, long sinceMillis) {

    /** Which graphs are looked at. */
    public enum Scope {
        ALL,
        OPEN,
        /** The open graphs, and the last 20 that have ended. */
        RECENT,
        /** All but the rounds of streams. Of the graphs of a query, only the newest counts. */
        JOBS,
        /** The newest graph of each query. */
        QUERIES,
        /** The rounds of streams. */
        ROUNDS
    }

    public GraphQuery {
        states = List.copyOf(states);
    }

    public static GraphQuery of(Scope scope) {
        return new GraphQuery(scope, "", "", List.of(), "", 0);
    }

    public GraphQuery withText(String other) {
        return new GraphQuery(scope, other, prefix, states, owner, sinceMillis);
    }

    public GraphQuery withPrefix(String other) {
        return new GraphQuery(scope, text, other, states, owner, sinceMillis);
    }
}
