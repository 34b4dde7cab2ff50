package io.akkord.cluster.cli.graph;

import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphStatus;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.cluster.cli.output.ErrorReport;
import io.akkord.cluster.internal.message.SpellingSuggestion;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.core.admin.GraphSummary;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for the cluster's answers, with their errors as they are. */
public final class Answers {

    private static final int SECONDS = 30;

    private Answers() {}

    /** An answer that is due at once. */
    public static <T> T of(CompletionStage<T> stage) {
        try {
            return within(stage, TimeUnit.SECONDS.toNanos(SECONDS));
        } catch (TimeoutException e) {
            throw new ClusterUnavailableException("the cluster did not answer within " + SECONDS
                    + " s. Its coordinator may be starting or overloaded: try again, or look at its log. If the cluster"
                    + " uses TLS, give --certs DIR; if it cannot reach this machine at the address that the"
                    + " command chose, specify another with --set akkord.host=ADDRESS");
        }
    }

    /** An answer that may take its time. */
    static <T> T within(CompletionStage<T> stage, long nanos) throws TimeoutException {
        try {
            return Delays.orTimeout(stage.toCompletableFuture(), nanos, TimeUnit.NANOSECONDS)
                    .join();
        } catch (CompletionException e) {
            Throwable error = ErrorReport.unwrap(e);
            if (error instanceof TimeoutException late) {
                throw late;
            }
            throw error instanceof RuntimeException as ? as : e;
        }
    }

    /** The state of a graph; if there is none of that name, the error names the nearest. */
    static GraphStatus status(ClusterAccess access, GraphId id) {
        try {
            return of(access.session().attach(id).status());
        } catch (GraphNotFoundException e) {
            List<String> known = of(access.graphs()).stream()
                    .map(graph -> graph.id().value())
                    .toList();
            throw new GraphNotFoundException("no graph \"" + id + "\" is known to the cluster. "
                    + SpellingSuggestion.to(id.value(), known)
                            .map(near -> "Maybe you mean " + near + "; \"akkord list\" shows all")
                            .orElse("It has no graphs"));
        }
    }

    /** As {@link #status}, with the graph's condition. */
    static GraphSummary summary(ClusterAccess access, GraphId id) {
        GraphStatus status = status(access, id);
        return status.state().isFinal()
                ? GraphSummary.of(status)
                : access.admin().describe(id).orElseGet(() -> GraphSummary.of(status));
    }
}
