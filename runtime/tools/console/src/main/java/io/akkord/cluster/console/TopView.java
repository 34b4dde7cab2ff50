package io.akkord.cluster.console;

import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphStatus;
import io.akkord.api.TaskStatus;
import io.akkord.cluster.cli.graph.Answers;
import io.akkord.cluster.cli.node.NodesCommand;
import io.akkord.cluster.cli.output.HumanFormat;
import io.akkord.cluster.cli.output.TextTable;
import io.akkord.cluster.console.run.RunningCluster;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.core.admin.GraphPage;
import io.akkord.core.admin.GraphQuery;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.admin.ListedGraph;
import io.akkord.core.admin.NodeReport;
import io.akkord.core.graph.Provenance;
import io.akkord.core.liveness.WorkerInfo;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The frames of {@code akkord top}. Rates are since the frame before. */
final class TopView {

    /** Tasks are listed page by page, which would keep the supervisor of a larger graph from its work. */
    private static final int MOST_LISTED = 10_000;

    /** Of the other open graphs, which may be very many, only the newest are fetched. */
    private static final GraphQuery BUSY = new GraphQuery(
            GraphQuery.Scope.OPEN, "", "", List.of(GraphStatus.State.RUNNING.name(), GraphSummary.RETRYING), "", 0);

    private final ClusterAccess access;
    private final RunningCluster cluster;
    private final int rows;
    private Map<GraphId, Integer> recorded = Map.of();
    private long nanos;

    TopView(ClusterAccess access, int rows) {
        this.access = access;
        this.cluster = RunningCluster.of(access.session());
        this.rows = rows;
    }

    String next() {
        List<NodeReport> nodes = access.admin().nodes();
        GraphPage open = cluster.search(GraphQuery.of(GraphQuery.Scope.OPEN), "", rows);
        List<GraphSummary> shown = Stream.concat(cluster.searchAll(BUSY).graphs().stream(), open.graphs().stream())
                .collect(Collectors.toMap(ListedGraph::id, ListedGraph::summary, (newer, older) -> newer))
                .values()
                .stream()
                .sorted(Comparator.comparing(
                        GraphSummary::status,
                        Comparator.comparingInt(GraphStatus::dispatched)
                                .reversed()
                                .thenComparing(GraphStatus::id)))
                .limit(rows)
                .toList();
        return String.join(
                System.lineSeparator().repeat(2),
                String.format(
                        Locale.ROOT,
                        "open graphs %,d   nodes %,d   busy slots %,d of %,d",
                        open.total(),
                        nodes.size(),
                        nodes.stream().mapToInt(TopView::busy).sum(),
                        nodes.stream()
                                .flatMap(node -> node.worker().stream())
                                .mapToInt(WorkerInfo::slots)
                                .sum()),
                graphs(shown).toString(),
                NodesCommand.table(nodes.stream()
                                .sorted(Comparator.comparingInt(TopView::busy).reversed())
                                .limit(rows)
                                .toList())
                        .toString(),
                running(shown.stream().map(GraphSummary::status).toList()).toString());
    }

    private static int busy(NodeReport node) {
        return node.load().map(NodeReport.Load::busySlots).orElse(0);
    }

    private TextTable graphs(List<GraphSummary> graphs) {
        TextTable table =
                new TextTable("GRAPH", "STATE", ">DONE", ">TASKS", ">DISPATCHED", ">FAILED", ">A SECOND", "OWNER");
        long now = System.nanoTime();
        for (GraphSummary graph : graphs) {
            GraphStatus status = graph.status();
            Integer before = recorded.get(status.id());
            table.add(
                    status.id(),
                    graph.word(),
                    HumanFormat.percent(status.recorded(), status.tasks()),
                    status.tasks(),
                    status.dispatched(),
                    status.failed(),
                    before == null ? "" : Math.round((status.recorded() - before) * 1e9 / (now - nanos)),
                    graph.provenance().map(Provenance::owner).orElse(""));
        }
        recorded = graphs.stream()
                .map(GraphSummary::status)
                .collect(Collectors.toMap(GraphStatus::id, GraphStatus::recorded));
        nanos = now;
        return table;
    }

    private TextTable running(List<GraphStatus> graphs) {
        TextTable table = new TextTable("RUNS IN", "ON", "TASK");
        graphs.stream()
                .filter(graph -> graph.dispatched() > 0)
                .flatMap(graph -> runningIn(graph).stream())
                .limit(rows)
                .forEach(row -> table.add(row.toArray()));
        return table;
    }

    private List<List<String>> runningIn(GraphStatus graph) {
        String id = graph.id().value();
        if (graph.tasks() > MOST_LISTED) {
            return List.of(List.of(id, "", "(too many to list)"));
        }
        try {
            return Answers.of(access.session().attach(graph.id()).tasks()).stream()
                    .filter(task -> task.state() == TaskStatus.State.RUNNING)
                    .map(task -> List.of(id, task.node().orElse(""), task.key().replaceAll("\\p{Cc}", "?")))
                    .toList();
        } catch (GraphNotFoundException deletedMeanwhile) {
            return List.of();
        }
    }
}
