package io.akkord.core.admin;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.graph.Provenance;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A graph as its supervisor describes it. Times are milliseconds since 1970, 0 where they are not known.
 *
 * @param provenance empty if its client has not said
 * @param coordinator address of the node where its supervisor is
 * @param shares what it has at workers; none once it has ended
 */
public record GraphSummary(
        GraphStatus status,
        Condition condition,
        Optional<Provenance> provenance,
        long submittedMillis,
        long endedMillis,
        String coordinator,
        List<Share> shares) {

    /** The {@link #word} of a graph with a task that has failed and will be tried again. */
    public static final String RETRYING = "RETRYING";

    public GraphSummary {
        shares = List.copyOf(shares);
    }

    /**
     * What a graph has at one worker.
     *
     * @param tasks dispatched there, running or not
     * @param results those that are still needed, and nowhere else
     * @param bytes of these results
     */
    public record Share(String workerId, int tasks, int results, long bytes) {}

    /** Of a graph of which nothing else is known. */
    public static GraphSummary of(GraphStatus status) {
        return new GraphSummary(
                status,
                status.attribute(GraphStatus.PAUSED_SINCE).isPresent() ? Condition.PAUSED : Condition.NONE,
                Optional.empty(),
                0,
                0,
                "",
                List.of());
    }

    /** Of a graph that is there, and did not answer in this time. */
    public static GraphSummary notAnswering(GraphId id, Duration patience) {
        String message = "the graph did not answer within " + patience.toSeconds()
                + " s; its coordinator is busy or starting, so try again, and then check its log";
        return of(new GraphStatus(id, GraphStatus.State.NOT_ANSWERING, 0, 0, 0, 0, 0, 0, 0, 0, Optional.of(message)));
    }

    public GraphSummary submittedAt(long millis) {
        return new GraphSummary(status, condition, provenance, millis, endedMillis, coordinator, shares);
    }

    /** The one word by which commands and the console call its state. */
    public String word() {
        return !condition.needsAttention()
                        && status.attribute(GraphStatus.RETRYING_SINCE).isPresent()
                ? RETRYING
                : condition.orElse(status.state());
    }
}
