package io.akkord.cluster.cli.graph;

import io.akkord.api.GraphStatus;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.GraphArgument;
import io.akkord.cluster.cli.command.JournalSource;
import io.akkord.cluster.cli.output.Json;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.explain.FailureAnalysis;
import io.akkord.core.explain.FailureReport;
import io.akkord.core.message.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "failures",
        description = {
            "Shows the failed tasks of a graph, grouped by cause.",
            "A cause is a combination of an operation, an exception class and the line that threw the" + " exception.",
            "The command reads the journal directly, or asks the coordinator if the journal is in use."
        })
public final class FailuresCommand implements Callable<Integer> {

    /** Causes for people; JSON has all. */
    private static final int SHOWN = 20;

    private final CommandContext context;

    @Mixin
    private final JournalSource source = new JournalSource();

    @Mixin
    private final GraphArgument graph = new GraphArgument();

    public FailuresCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        return new GraphAnalysis<>(graph.id(), FailureAnalysis::new, analysis -> {
                    FailureReport report = analysis.report(graph.id());
                    return source.json() ? json(report) : text(report);
                })
                .run(source, context);
    }

    public static Json json(FailureReport report) {
        return StatusView.counts(report.status())
                .put("message", report.status().message())
                .put(
                        "causes",
                        report.causes().stream().map(FailuresCommand::json).toList())
                .put("cancelled", report.cancelled())
                .put("skipped", report.skipped())
                .put("lostWorkers", report.lostWorkers());
    }

    private static Json json(FailureReport.Cause cause) {
        Json nodes = Json.object();
        cause.nodes().forEach((node, tasks) -> nodes.put(node, tasks.longValue()));
        return Json.object()
                .put("tasks", cause.tasks())
                .put("operation", cause.operation())
                .put("type", cause.type())
                .put("message", cause.message())
                .put("place", cause.place())
                .put("keys", cause.keys())
                .put("nodes", nodes);
    }

    private static String text(FailureReport report) {
        GraphStatus status = report.status();
        List<String> lines = new ArrayList<>();
        lines.add(String.format(
                Locale.ROOT,
                "graph %s is %s: of %,d tasks %,d failed, %,d were cancelled, %,d do not run because of them",
                status.id(),
                GraphSummary.of(status).word(),
                status.tasks(),
                report.causes().stream().mapToInt(FailureReport.Cause::tasks).sum(),
                report.cancelled(),
                report.skipped()));
        status.message()
                .filter(any -> report.causes().isEmpty() || !status.state().isFinal())
                .ifPresent(lines::add);
        if (!report.lostWorkers().isEmpty()) {
            lines.add(status.attemptsLost() + " attempts were lost with the workers at "
                    + String.join(", ", report.lostWorkers()));
        }
        report.causes().stream().limit(SHOWN).forEach(cause -> lines.addAll(lines(cause)));
        if (report.causes().size() > SHOWN) {
            lines.add("and " + (report.causes().size() - SHOWN) + " more causes; use --json to see all");
        }
        return String.join(System.lineSeparator(), lines);
    }

    private static List<String> lines(FailureReport.Cause cause) {
        List<String> lines = new ArrayList<>(List.of(
                "",
                cause.tasks() + " x " + cause.operation() + ": " + Failure.of(cause.type(), cause.message()),
                "    tasks  " + String.join(", ", cause.keys())
                        + (cause.tasks() > cause.keys().size() ? ", ..." : "")));
        if (!cause.place().isEmpty()) {
            lines.add("    at     " + cause.place());
        }
        if (!cause.nodes().isEmpty()) {
            lines.add("    nodes  "
                    + cause.nodes().entrySet().stream()
                            .map(node -> node.getKey() + " (" + node.getValue() + ")")
                            .collect(Collectors.joining(", ")));
        }
        return lines;
    }
}
