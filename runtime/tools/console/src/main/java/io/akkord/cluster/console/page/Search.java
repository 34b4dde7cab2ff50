package io.akkord.cluster.console.page;

import io.akkord.api.SettingsException;
import io.akkord.api.internal.QueryLabel;
import io.akkord.cluster.cli.graph.ListCommand;
import io.akkord.cluster.cli.graph.StatusView;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.console.run.GraphSource;
import io.akkord.core.admin.GraphPage;
import io.akkord.core.admin.GraphQuery;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.admin.ListedGraph;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Answers the filters of the lists. */
final class Search {
    private static final int ROWS = 50;
    private static final int LONGEST_TEXT = 2_000;

    private Search() {}

    static Json page(GraphSource source, Query query) {
        GraphPage page = source.search(filter(query), text(query, "cursor"), ROWS);
        Json counts = Json.object();
        page.counts().forEach((word, count) -> counts.put(word, count.longValue()));
        return Json.object()
                .put("live", source.isLive())
                .put("graphs", page.graphs().stream().map(Search::json).toList())
                .put("total", page.total())
                .put("counts", counts)
                .put("next", page.next())
                .put("unanswered", page.unanswered());
    }

    /** The ids on all pages, for an action. */
    static Json matches(GraphSource source, Query query) {
        return Json.object()
                .put(
                        "graphs",
                        source.searchAll(filter(query)).requireComplete().stream()
                                .map(ListedGraph::id)
                                .toList());
    }

    private static GraphQuery filter(Query query) {
        long minutes = query.number("minutes", 0, 0, Integer.MAX_VALUE);
        return new GraphQuery(
                GraphQuery.Scope.valueOf(query.optional("scope").orElse("JOBS")),
                text(query, "search"),
                "",
                Stream.of(text(query, "state")).filter(word -> !word.isEmpty()).toList(),
                text(query, "owner"),
                minutes == 0 ? 0 : System.currentTimeMillis() - TimeUnit.MINUTES.toMillis(minutes));
    }

    private static String text(Query query, String name) {
        String text = query.optional(name).orElse("");
        if (text.length() > LONGEST_TEXT) {
            throw new SettingsException(
                    "the " + name + " has more than " + LONGEST_TEXT + " characters; give a part of it");
        }
        return text;
    }

    private static Json json(ListedGraph graph) {
        Json json = json(graph.summary());
        graph.details().query().ifPresent(label -> json.put("query", json(label)));
        return graph.details().failedTasks() < 0
                ? json
                : json.put("failedTasks", graph.details().failedTasks());
    }

    static Json json(GraphSummary summary) {
        return StatusView.addSharing(ListCommand.json(summary), summary).put("condition", summary.word());
    }

    static Json json(QueryLabel label) {
        return Json.object().put("id", label.id()).put("step", label.step()).put("text", label.text());
    }
}
