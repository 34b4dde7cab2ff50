package io.akkord.cluster.cli.graph;

import io.akkord.api.Attributes;
import io.akkord.api.GraphStatus;
import io.akkord.api.Sharing;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.core.access.AdmissionPolicy;
import io.akkord.core.admin.GraphSummary;
import java.util.Locale;

/** The state of a graph as JSON and as text. */
public final class StatusView {

    private StatusView() {}

    static void print(GraphStatus status, boolean asJson, Terminal terminal) {
        terminal.data(asJson ? json(status) : text(status));
    }

    static Json json(GraphStatus status) {
        Json attributes = Json.object();
        status.attributes().values().forEach(attributes::put);
        return counts(status)
                .put("workers", status.workers())
                .put("message", status.message())
                .put("attributes", attributes);
    }

    /** What the journal alone can tell. */
    public static Json counts(GraphStatus status) {
        return Json.object()
                .put("graph", status.id().value())
                .put("state", status.state().name())
                .put("tasks", status.tasks())
                .put("recorded", status.recorded())
                .put("dispatched", status.dispatched())
                .put("failed", status.failed())
                .put("recomputed", status.recomputed())
                .put("attemptsLost", status.attemptsLost())
                .put("epoch", status.epoch());
    }

    public static String text(GraphStatus status) {
        return text(status, GraphSummary.of(status).word());
    }

    /** @param word as in {@link GraphSummary#word} */
    static String text(GraphStatus status, String word) {
        String message =
                status.message().map(text -> "\nmessage        " + text).orElse("");
        return String.format(
                Locale.ROOT,
                "graph          %s%nstate          %s%nrecorded       %,d of %,d tasks%ndispatched     %,d%n"
                        + "failed         %,d%nrecomputed     %,d%nattempts lost  %,d%nepoch          %d%s%s",
                status.id(),
                word,
                status.recorded(),
                status.tasks(),
                status.dispatched(),
                status.failed(),
                status.recomputed(),
                status.attemptsLost(),
                status.epoch(),
                line(status, GraphStatus.POOL) + line(status, GraphStatus.PRIORITY) + line(status, GraphStatus.WEIGHT),
                message);
    }

    private static String line(GraphStatus status, Attributes.Key<?> key) {
        return status.attribute(key)
                .map(value -> String.format(Locale.ROOT, "%n%-15s%s", key.name(), value))
                .orElse("");
    }

    /** Adds the values that are in effect, including the defaults. */
    public static Json addSharing(Json json, GraphSummary graph) {
        Sharing set = Sharing.of(graph.status());
        return json.put("pool", set.pool().orElseGet(() -> AdmissionPolicy.ownPool(graph.provenance())))
                .put("priority", set.priority().orElse(0))
                .put("weight", set.weight().orElse(1));
    }

    /** How a command ends that waited for this state. */
    static int exitCode(GraphStatus status) {
        return switch (status.state()) {
            case FAILED -> ExitCode.FAILED;
            case CANCELLED -> ExitCode.CANCELLED;
            case DAMAGED -> ExitCode.DAMAGED;
            default -> ExitCode.OK;
        };
    }
}
