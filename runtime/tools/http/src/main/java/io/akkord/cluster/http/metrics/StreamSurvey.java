package io.akkord.cluster.http.metrics;

import io.akkord.actors.NodeRuntime;
import io.akkord.actors.client.ClusterSession;
import io.akkord.api.GraphDamagedException;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.internal.DaemonThreads;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.api.internal.StreamFigures;
import io.akkord.api.internal.stream.StreamDetails;
import io.akkord.cluster.monitor.NodeStatus;
import io.akkord.core.admin.GraphSummary;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the figures of all streams when metrics are asked for. Only the first coordinator reports any. The outputs of a round are
 * read once, because that starts its supervisor. Safe for use by several threads.
 */
final class StreamSurvey {
    private static final Logger LOG = LoggerFactory.getLogger(StreamSurvey.class);
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    /** @param endedMillis when the round ended that gave the figures. Its id alone would repeat after a deletion */
    record Entry(StreamFigures.State state, StreamFigures figures, StreamDetails details, long endedMillis) {}

    private final NodeStatus node;
    private volatile Map<String, Entry> latest = Map.of();
    private CompletableFuture<Void> running = CompletableFuture.completedFuture(null);

    StreamSurvey(NodeStatus node) {
        this.node = node;
    }

    /** The streams by name. If the cluster is slow to answer, they are those of the survey before. */
    Map<String, Entry> streams() {
        Optional<NodeRuntime> first =
                node.life().map(NodeStatus.Incarnation::runtime).filter(NodeRuntime::isFirstCoordinator);
        if (first.isEmpty()) {
            latest = Map.of();
            return Map.of();
        }
        Results.awaitAny(List.of(begin(first.get().session())), PATIENCE);
        return latest;
    }

    private synchronized CompletableFuture<Void> begin(ClusterSession session) {
        if (running.isDone()) {
            running = CompletableFuture.runAsync(
                            () -> latest = survey(session), DaemonThreads.virtualExecutor("akkord-stream-metrics"))
                    .exceptionally(failure -> {
                        LOG.warn("The metrics of streams are left out: {}", failure.getMessage());
                        latest = Map.of();
                        return null;
                    });
        }
        return running;
    }

    private Map<String, Entry> survey(ClusterSession session) {
        Map<String, Entry> found = new TreeMap<>();
        for (String name : session.admin().streams()) {
            Optional<Entry> known = Optional.ofNullable(latest.get(name));
            try {
                look(session, StandingGraphs.rounds(session, name), known).ifPresent(entry -> found.put(name, entry));
            } catch (GraphNotFoundException movedOn) {
                known.ifPresent(entry -> found.put(name, entry));
            } catch (GraphDamagedException | ClassCastException unreadable) {
                LOG.warn("The metrics of stream {} are left out: {}", name, unreadable.getMessage());
            }
        }
        return found;
    }

    private static Optional<Entry> look(ClusterSession session, List<GraphStatus> rounds, Optional<Entry> known) {
        long endedMillis = rounds.stream()
                .filter(round -> round.state() == GraphStatus.State.COMPLETED)
                .reduce((older, newer) -> newer)
                .flatMap(round -> session.admin().describe(round.id()))
                .map(GraphSummary::endedMillis)
                .orElse(0L);
        Optional<Entry> same = known.filter(entry -> entry.endedMillis() == endedMillis);
        StreamFigures figures = same.map(Entry::figures).orElseGet(() -> StreamFigures.of(session, rounds));
        StreamDetails details = same.map(Entry::details).orElseGet(() -> StreamDetails.of(session, rounds));
        return rounds.stream()
                .reduce((older, newer) -> newer)
                .map(newest -> new Entry(figures.stateWith(newest), figures, details, endedMillis));
    }
}
