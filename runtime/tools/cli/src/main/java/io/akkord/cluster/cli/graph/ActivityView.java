package io.akkord.cluster.cli.graph;

import io.akkord.cluster.cli.output.HumanFormat;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.core.admin.PendingTasks;
import io.akkord.core.admin.WorkerActivity;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What tasks do now, as JSON and as text. */
public final class ActivityView {
    private static final int SHOWN = 10;

    private ActivityView() {}

    public static Json addTo(Json json, PendingTasks pending) {
        return json.put("retryingCount", pending.retryingCount())
                .put(
                        "retrying",
                        pending.retrying().stream().map(ActivityView::json).toList())
                .put("waitingCount", pending.waitingCount())
                .put(
                        "waiting",
                        pending.waiting().stream().map(ActivityView::json).toList());
    }

    public static Json addTo(Json json, WorkerActivity activity) {
        return json.put("runningCount", activity.runningCount())
                .put(
                        "running",
                        activity.running().stream().map(ActivityView::json).toList())
                .put("silentNodes", activity.silentNodes());
    }

    private static Json json(PendingTasks.Retrying task) {
        Json json = task(task.task(), task.key())
                .put("failedTries", task.failedTries())
                .put("maxTries", task.maxTries())
                .put("exception", task.exception())
                .put("sinceMillis", task.sinceMillis());
        return task.nextTryMillis() == 0 ? json : json.put("nextTryMillis", task.nextTryMillis());
    }

    private static Json json(PendingTasks.Waiting task) {
        Json json = task(task.task(), task.key()).put("description", task.description());
        return task.signal().isEmpty()
                ? json
                : json.put("signal", task.signal()).put("type", task.type());
    }

    public static Json json(WorkerActivity.Running task) {
        Json json = task(task.task(), task.key())
                .put("graph", task.graph())
                .put("node", task.node())
                .put("try", task.tryNumber())
                .put("ageMillis", task.ageMillis());
        return task.stack().isEmpty() ? json : json.put("stack", task.stack());
    }

    public static Json json(WorkerActivity.LogLine line) {
        return task(line.task(), line.key())
                .put("node", line.node())
                .put("try", line.tryNumber())
                .put("wallMillis", line.wallMillis())
                .put("text", line.text());
    }

    private static Json task(int number, String key) {
        return Json.object().put("task", number).put("key", key);
    }

    /** Lines that follow those of the status, whose message has a single retrying task already. */
    static String text(PendingTasks pending, WorkerActivity activity) {
        return rows("running", activity.running().stream().map(ActivityView::text), activity.runningCount())
                + rows(
                        "retrying",
                        pending.retrying().stream()
                                .filter(any -> pending.retryingCount() > 1)
                                .map(task -> task.key() + " " + task.describe()),
                        pending.retryingCount())
                + rows(
                        "waiting",
                        pending.waiting().stream()
                                .map(task -> task.key() + " " + task.description()
                                        + (task.type().isEmpty() ? "" : " (" + task.type() + ")")),
                        pending.waitingCount());
    }

    static String text(WorkerActivity.Running task) {
        return task.key() + " on " + task.node() + " for " + HumanFormat.clock(task.ageMillis()) + ", try "
                + task.tryNumber();
    }

    private static String rows(String label, Stream<String> rows, int count) {
        return Stream.concat(
                        rows.limit(SHOWN),
                        count > SHOWN ? Stream.of("and " + (count - SHOWN) + " more") : Stream.empty())
                .map(row -> String.format(Locale.ROOT, "%n%-15s%s", label, row))
                .collect(Collectors.joining());
    }

    static void saySilent(WorkerActivity activity, Terminal terminal) {
        if (!activity.silentNodes().isEmpty()) {
            terminal.say("These workers did not answer, so their tasks are left out: "
                    + String.join(", ", activity.silentNodes()));
        }
    }
}
