package io.akkord.cluster.console.page;

import io.akkord.actors.client.ClusterAdmin;
import io.akkord.actors.operator.LiveTasks;
import io.akkord.actors.protocol.AdminReply;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.graph.ActivityView;
import io.akkord.cluster.cli.node.PoolsCommand;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.console.run.GraphSource;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.admin.PendingTasks;
import io.akkord.core.admin.PoolHistory;
import io.akkord.core.admin.WorkerActivity;
import io.akkord.core.graph.TaskNames;

/** Answers about the present, which only a running cluster knows. */
record Activity(GraphSource source) {

    private ClusterAdmin admin() {
        return source.session()
                .orElseThrow(() -> new SettingsException("this console shows a closed journal, in which nothing runs"))
                .admin();
    }

    Json pools() {
        AdminReply.Pools known = admin().requests().pools();
        return Json.object()
                .put("pools", PoolsCommand.json(known.pools()))
                .put("stepMillis", PoolHistory.STEP_MILLIS)
                .put(
                        "history",
                        known.history().stream()
                                .map(series -> Json.object()
                                        .put("pool", series.pool())
                                        .put("firstMillis", series.firstMillis())
                                        .put("slots", series.slots()))
                                .toList());
    }

    Json running() {
        return ActivityView.addTo(Json.object(), admin().tasks().running());
    }

    /** The graph as the list shows it, with its tasks that run, wait or are being retried. */
    Json ofGraph(Query query) {
        ClusterAdmin admin = admin();
        GraphId graph = query.graph();
        GraphSummary summary = admin.describe(graph)
                .orElseThrow(() -> new GraphNotFoundException("the cluster has no graph " + graph));
        Json json = Search.json(summary);
        ActivityView.addTo(
                json,
                summary.status().state().isFinal()
                        ? PendingTasks.NONE
                        : admin.tasks().pending(graph));
        return ActivityView.addTo(
                json,
                summary.status().dispatched() == 0
                        ? WorkerActivity.NONE
                        : admin.tasks().running(graph));
    }

    /** The log of a graph, or the log and the stack of one task. */
    Json log(Query query) {
        LiveTasks tasks = admin().tasks();
        WorkerActivity found = query.optional("task").isEmpty()
                ? tasks.log(query.graph())
                : tasks.task(query.graph(), TaskNames.ofNumber((int) query.number("task", 0, 0, Integer.MAX_VALUE)));
        return ActivityView.addTo(Json.object(), found)
                .put("lines", found.log().stream().map(ActivityView::json).toList());
    }
}
