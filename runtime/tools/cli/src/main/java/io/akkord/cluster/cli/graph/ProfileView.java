package io.akkord.cluster.cli.graph;

import static io.akkord.cluster.cli.output.HumanFormat.bytes;
import static io.akkord.cluster.cli.output.HumanFormat.duration;
import static io.akkord.cluster.cli.output.HumanFormat.percent;

import io.akkord.api.GraphStatus;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.TextTable;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.explain.GraphProfile;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Where the time of a graph went, as JSON and as text. */
public final class ProfileView {

    /** Rows of a table for people; JSON has all. */
    private static final int ROWS = 20;

    private ProfileView() {}

    public static Json json(GraphProfile profile) {
        GraphProfile.Path path = profile.criticalPath();
        return StatusView.counts(profile.status())
                .put("wallMicros", profile.wallMicros())
                .put("runMicros", profile.runMicros())
                .put("idleMicros", profile.idleMicros())
                .put("movedBytes", profile.movedBytes())
                .put(
                        "criticalPath",
                        Json.object()
                                .put("tasks", path.tasks())
                                .put("runMicros", path.runMicros())
                                .put(
                                        "longest",
                                        path.longest().stream()
                                                .map(ProfileView::json)
                                                .toList()))
                .put(
                        "operations",
                        profile.operations().stream().map(ProfileView::json).toList())
                .put(
                        "workers",
                        profile.workers().stream().map(ProfileView::json).toList())
                .put("notes", profile.notes());
    }

    private static Json json(GraphProfile.Step step) {
        return Json.object()
                .put("key", step.key())
                .put("operation", step.operation())
                .put("worker", step.worker())
                .put("runMicros", step.runMicros());
    }

    private static Json json(GraphProfile.Operation operation) {
        return Json.object()
                .put("operation", operation.name())
                .put("tasks", operation.tasks())
                .put("runMicros", operation.runMicros())
                .put("longestMicros", operation.longestMicros())
                .put("queuedMicros", operation.queuedMicros())
                .put("resultBytes", operation.resultBytes());
    }

    private static Json json(GraphProfile.Worker worker) {
        return Json.object()
                .put("worker", worker.id())
                .put("node", worker.node())
                .put("slots", worker.slots())
                .put("tasks", worker.tasks())
                .put("runMicros", worker.runMicros())
                .put("idleMicros", worker.idleMicros())
                .put("receivedBytes", worker.receivedBytes());
    }

    static String text(GraphProfile profile) {
        List<Object> parts = new ArrayList<>(List.of(summary(profile)));
        if (!profile.operations().isEmpty()) {
            parts.addAll(List.of(path(profile.criticalPath()), operations(profile), workers(profile)));
        }
        profile.notes().forEach(note -> parts.add("note: " + note));
        return parts.stream()
                .map(String::valueOf)
                .collect(Collectors.joining(System.lineSeparator().repeat(2)));
    }

    private static String summary(GraphProfile profile) {
        GraphStatus status = profile.status();
        return String.format(
                Locale.ROOT,
                "graph          %s%nstate          %s, %,d of %,d tasks recorded%ntook           %s%n"
                        + "critical path  %s in %,d tasks: no number of slots makes it faster%n"
                        + "slots          ran %s, idle %s%nmoved          about %s between workers",
                status.id(),
                GraphSummary.of(status).word(),
                status.recorded(),
                status.tasks(),
                duration(profile.wallMicros()),
                duration(profile.criticalPath().runMicros()),
                profile.criticalPath().tasks(),
                duration(profile.runMicros()),
                duration(profile.idleMicros()),
                bytes(profile.movedBytes()));
    }

    private static TextTable path(GraphProfile.Path path) {
        TextTable table = new TextTable("LONGEST ON THE CRITICAL PATH", "OPERATION", ">RAN", "WORKER");
        path.longest()
                .forEach(step -> table.add(step.key(), step.operation(), duration(step.runMicros()), step.worker()));
        return table;
    }

    private static String operations(GraphProfile profile) {
        TextTable table =
                new TextTable("OPERATION", ">TASKS", ">RAN", ">SHARE", ">MEAN", ">LONGEST", ">MEAN WAIT", ">RESULTS");
        profile.operations().stream()
                .limit(ROWS)
                .forEach(operation -> table.add(
                        operation.name(),
                        operation.tasks(),
                        duration(operation.runMicros()),
                        percent(operation.runMicros(), profile.runMicros()),
                        duration(operation.runMicros() / operation.tasks()),
                        duration(operation.longestMicros()),
                        duration(operation.queuedMicros() / operation.tasks()),
                        bytes(operation.resultBytes())));
        int more = profile.operations().size() - ROWS;
        return table + (more > 0 ? System.lineSeparator() + "and " + more + " more; use --json to see all" : "");
    }

    private static TextTable workers(GraphProfile profile) {
        TextTable table = new TextTable("WORKER", "NODE", ">SLOTS", ">TASKS", ">RAN", ">IDLE", ">RECEIVED");
        for (GraphProfile.Worker worker : profile.workers()) {
            table.add(
                    worker.id(),
                    worker.node(),
                    worker.slots() == 0 ? "" : worker.slots(),
                    worker.tasks(),
                    duration(worker.runMicros()),
                    worker.slots() == 0 ? "" : percent(worker.idleMicros(), worker.idleMicros() + worker.runMicros()),
                    bytes(worker.receivedBytes()));
        }
        return table;
    }
}
