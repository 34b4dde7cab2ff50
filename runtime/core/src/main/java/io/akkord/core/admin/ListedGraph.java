package io.akkord.core.admin;

import io.akkord.api.GraphId;
import io.akkord.api.internal.QueryLabel;
import java.util.Optional;

/** A graph as a search finds it. */
public record ListedGraph(GraphSummary summary, Details details) {

    /**
     * What a list shows beyond the summary.
     *
     * @param failedTasks the tasks that failed themselves, without those that were cancelled or skipped; -1 if that is unknown
     * @param query the query that the graph belongs to, with the beginning of its text
     */
    public record Details(long submittedMillis, int failedTasks, Optional<QueryLabel> query) {
        public static final Details UNKNOWN = new Details(0, -1, Optional.empty());
    }

    /** A graph of which only the summary is known. */
    public static ListedGraph of(GraphSummary summary) {
        return new ListedGraph(summary, Details.UNKNOWN);
    }

    /** Gives the summary its time of submission. */
    public static ListedGraph of(GraphSummary summary, Details details) {
        return new ListedGraph(summary.submittedAt(details.submittedMillis()), details);
    }

    public GraphId id() {
        return summary.status().id();
    }
}
