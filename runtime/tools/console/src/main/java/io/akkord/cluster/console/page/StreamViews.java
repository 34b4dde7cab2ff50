package io.akkord.cluster.console.page;

import io.akkord.actors.measure.Measurement;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.cluster.cli.graph.StreamListEntry;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.console.run.GraphSource;
import io.akkord.core.admin.GraphQuery;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.admin.ListedGraph;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Shows each stream as one thing. Its figures are read once for each round. Safe for use by several threads. */
final class StreamViews {
    private static final int POINTS_IN_A_ROW = 60;
    private static final int POINTS_ON_A_PAGE = 2_000;

    /** @param asOf tells the state of the rounds from which the entry was read */
    private record Known(List<?> asOf, StreamListEntry entry) {}

    private final GraphSource source;
    private final Map<String, Known> known = new ConcurrentHashMap<>();

    StreamViews(GraphSource source) {
        this.source = source;
    }

    /** The stream that the query names, or else all. */
    Json answer(Query query) {
        Map<String, List<GraphSummary>> rounds =
                source.searchAll(GraphQuery.of(GraphQuery.Scope.ROUNDS)).graphs().stream()
                        .sorted(Comparator.comparing(ListedGraph::id))
                        .map(ListedGraph::summary)
                        .collect(Collectors.groupingBy(
                                round -> StandingGraphs.streamOf(
                                                round.status().id().value())
                                        .orElseThrow(),
                                TreeMap::new,
                                Collectors.toList()));
        known.keySet().retainAll(rounds.keySet());
        Optional<String> only = query.optional("stream");
        only.ifPresent(name -> rounds.keySet().retainAll(Set.of(name)));
        List<Measurement> measured =
                rounds.isEmpty() ? List.of() : source.measured().all(Site.MEASUREMENTS_WITHIN);
        List<Json> streams = new ArrayList<>();
        rounds.forEach((name, own) -> streams.add(figures(name, own)
                .put("rounds", own.stream().map(Search::json).toList())
                .put("points", points(measured, name, only.isPresent() ? POINTS_ON_A_PAGE : POINTS_IN_A_ROW))));
        return Json.object().put("streams", streams);
    }

    private Json figures(String name, List<GraphSummary> rounds) {
        List<?> asOf = rounds.stream()
                .map(round -> List.of(
                        round.status().id(),
                        round.word(),
                        round.endedMillis(),
                        round.status().message()))
                .toList();
        Known before = known.get(name);
        if (before == null || !before.asOf().equals(asOf)) {
            source.stream(name, rounds.stream().map(GraphSummary::status).toList())
                    .ifPresentOrElse(entry -> known.put(name, new Known(asOf, entry)), () -> known.remove(name));
        }
        Known now = known.get(name);
        return now == null
                ? Json.object().put("name", name).put("state", rounds.getLast().word())
                : now.entry().json();
    }

    private static List<Json> points(List<Measurement> measured, String stream, int most) {
        List<Measurement.Round> all = Measurements.only(measured, Measurement.Round.class)
                .filter(round -> round.stream().equals(stream))
                .sorted(Comparator.comparingLong(Measurement.Round::millis))
                .toList();
        return all.stream()
                .skip(Math.max(0, all.size() - most))
                .map(round -> Json.object()
                        .put("millis", round.millis())
                        .put("rate", round.rate())
                        .put("lag", round.lag())
                        .put("watermark", round.watermark()))
                .toList();
    }
}
