package io.akkord.cluster.cli.graph;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.cluster.cli.command.ClusterOptions;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.HumanFormat;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.cli.output.TextTable;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.graph.Provenance;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "list",
        description = {
            "Lists the graphs and streams of a cluster.",
            "For each graph, the list shows the state, the age and the owner. For each stream, it shows"
                    + " the throughput, lag, watermark and state size.",
            "Without filters, the list has all unfinished graphs and the last 20 finished graphs."
        })
public final class ListCommand implements Callable<Integer> {

    private static final int EXPLAINED = 20;

    private final CommandContext context;

    @Mixin
    private final ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private final ListFilter filter = new ListFilter();

    public ListCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        try (ClusterAccess access = cluster.connect(context)) {
            long now = System.currentTimeMillis();
            List<GraphSummary> graphs = filter.searchIndex(access).orElseGet(() -> askEach(access, now));
            print(
                    graphs,
                    StreamListEntry.among(
                            graphs.stream().map(GraphSummary::status).toList(), access),
                    now);
            return ExitCode.OK;
        }
    }

    private List<GraphSummary> askEach(ClusterAccess access, long nowMillis) {
        List<GraphStatus> found = filter.isGiven()
                ? Results.await(access.session().graphs(filter.search()))
                : Answers.of(access.graphs());
        return access.admin().describe(found).stream()
                .filter(graph -> filter.accepts(graph, nowMillis))
                .sorted(Comparator.comparing(graph -> graph.status().id()))
                .toList();
    }

    private void print(List<GraphSummary> graphs, Map<GraphId, StreamListEntry> streams, long nowMillis) {
        Terminal terminal = context.terminal();
        if (cluster.json()) {
            for (GraphSummary graph : graphs) {
                Json json = json(graph);
                Optional.ofNullable(streams.get(graph.status().id()))
                        .ifPresent(stream -> json.put("stream", stream.json()));
                terminal.data(json);
            }
        } else if (graphs.isEmpty()) {
            terminal.say(
                    filter.isGiven()
                            ? "The cluster knows no such graphs."
                            : "The cluster knows no graphs. Next: akkord submit JAR --main CLASS");
        } else {
            terminal.data(table(graphs, nowMillis));
            if (!streams.isEmpty()) {
                terminal.data(System.lineSeparator() + StreamListEntry.text(streams.values()));
            }
            List<GraphStatus> held = graphs.stream()
                    .filter(graph -> graph.condition().needsAttention())
                    .map(GraphSummary::status)
                    .toList();
            held.stream()
                    .limit(EXPLAINED)
                    .forEach(status ->
                            terminal.say(status.id() + ": " + status.message().orElse("")));
            if (held.size() > EXPLAINED) {
                terminal.say(
                        "For the other " + (held.size() - EXPLAINED) + " blocked graphs, see: akkord status GRAPH");
            }
        }
    }

    /** What is not known is left out. */
    public static Json json(GraphSummary graph) {
        Json json = StatusView.json(graph.status());
        if (!graph.coordinator().isEmpty()) {
            json.put("condition", graph.word()).put("coordinator", graph.coordinator());
        }
        if (graph.submittedMillis() > 0) {
            json.put("submittedMillis", graph.submittedMillis());
        }
        if (graph.endedMillis() > 0) {
            json.put("endedMillis", graph.endedMillis());
        }
        return json.put("owner", graph.provenance().map(Provenance::owner))
                .put("program", graph.provenance().map(Provenance::program));
    }

    private static TextTable table(List<GraphSummary> graphs, long nowMillis) {
        TextTable table = new TextTable(
                "GRAPH", "STATE", ">RECORDED", ">TASKS", ">FAILED", ">EPOCH", "SUBMITTED", ">TIME", "OWNER", "PROGRAM");
        for (GraphSummary graph : graphs) {
            GraphStatus status = graph.status();
            long submitted = graph.submittedMillis();
            long until = graph.endedMillis() > 0 ? graph.endedMillis() : nowMillis;
            table.add(
                    status.id(),
                    graph.word(),
                    status.recorded(),
                    status.tasks(),
                    status.failed(),
                    status.epoch(),
                    submitted == 0 ? "" : Instant.ofEpochMilli(submitted).truncatedTo(ChronoUnit.SECONDS),
                    submitted == 0 ? "" : HumanFormat.clock(until - submitted),
                    graph.provenance().map(Provenance::owner).orElse(""),
                    graph.provenance().map(Provenance::program).orElse(""));
        }
        return table;
    }
}
