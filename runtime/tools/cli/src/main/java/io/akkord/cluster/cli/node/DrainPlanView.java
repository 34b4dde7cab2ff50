package io.akkord.cluster.cli.node;

import io.akkord.cluster.cli.output.HumanFormat;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.TextTable;
import io.akkord.core.admin.DrainPlan;
import io.akkord.core.admin.GraphSummary;
import java.util.ArrayList;
import java.util.List;

/** What would happen if a node left, as JSON and as text. */
final class DrainPlanView {

    private DrainPlanView() {}

    static Json json(DrainPlan plan) {
        return Json.object()
                .put("node", plan.node().address())
                .put("dryRun", true)
                .put("refused", plan.refused())
                .put("slotsLeft", plan.slotsLeft())
                .put("lacking", plan.lacking())
                .put("supervised", plan.supervised())
                .put(
                        "graphs",
                        plan.shares().entrySet().stream()
                                .map(graph -> json(graph.getKey(), graph.getValue()))
                                .toList());
    }

    private static Json json(String graph, GraphSummary.Share share) {
        return Json.object()
                .put("graph", graph)
                .put("tasks", share.tasks())
                .put("results", share.results())
                .put("bytes", share.bytes());
    }

    static String text(DrainPlan plan) {
        String node = plan.node().address();
        if (plan.refused()) {
            return node + " would refuse to leave: it is the only coordinator";
        }
        List<String> lines = new ArrayList<>(List.of(node + " would leave"));
        if (plan.node().isCoordinator()) {
            lines.add(HumanFormat.count(plan.supervised().size(), "graph") + " would continue on another coordinator");
        }
        if (plan.node().worker().isPresent()) {
            lines.addAll(ofWorker(plan));
        }
        return String.join(System.lineSeparator(), lines);
    }

    private static List<String> ofWorker(DrainPlan plan) {
        List<String> lines = new ArrayList<>();
        if (plan.slotsLeft() == 0) {
            lines.add("it is the last worker: graphs would wait for a new worker, which would recompute these results");
        } else {
            lines.add(plan.slotsLeft()
                    + " slots would remain; the worker's tasks would finish or move, and these results would"
                    + " move");
            if (!plan.lacking().isEmpty()) {
                lines.add("no remaining worker has " + String.join(", ", plan.lacking())
                        + ": tasks with these requirements would wait, and then fail");
            }
        }
        TextTable table = new TextTable("GRAPH", ">TASKS", ">RESULTS", ">BYTES");
        plan.shares()
                .forEach((graph, share) ->
                        table.add(graph, share.tasks(), share.results(), HumanFormat.bytes(share.bytes())));
        lines.add(plan.shares().isEmpty() ? "no graph has a task or a needed result there" : table.toString());
        return lines;
    }
}
