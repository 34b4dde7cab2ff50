package io.akkord.core.admin;

import io.akkord.core.liveness.WorkerInfo;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What would happen if a node left now.
 *
 * @param shares what graphs have at its worker, by their ids
 * @param supervised graphs that would go on at another coordinator
 * @param slotsLeft of the workers that stay
 * @param lacking its worker's roles, labels and resources that no worker that stays has
 * @param refused whether it is the only coordinator, which does not leave
 */
public record DrainPlan(
        NodeReport node,
        Map<String, GraphSummary.Share> shares,
        List<String> supervised,
        int slotsLeft,
        List<String> lacking,
        boolean refused) {

    /** @param graphs those that have not ended */
    public static DrainPlan of(NodeReport node, List<NodeReport> all, List<GraphSummary> graphs) {
        List<NodeReport> others = all.stream()
                .filter(other -> !other.address().equals(node.address()))
                .toList();
        List<WorkerInfo> workers = others.stream()
                .filter(other -> other.state() == NodeReport.State.UP)
                .flatMap(other -> other.worker().stream())
                .toList();
        return new DrainPlan(
                node,
                shares(node, graphs),
                graphs.stream()
                        .filter(graph -> graph.coordinator().equals(node.address()))
                        .map(graph -> graph.status().id().value())
                        .toList(),
                workers.stream().mapToInt(WorkerInfo::slots).sum(),
                lacking(node, workers),
                node.isCoordinator()
                        && others.stream()
                                .noneMatch(
                                        other -> other.isCoordinator() && other.state() != NodeReport.State.LEAVING));
    }

    private static Map<String, GraphSummary.Share> shares(NodeReport node, List<GraphSummary> graphs) {
        Map<String, GraphSummary.Share> shares = new TreeMap<>();
        for (GraphSummary graph : graphs) {
            graph.shares().stream()
                    .filter(share -> node.isNamed(share.workerId()))
                    .forEach(share -> shares.put(graph.status().id().value(), share));
        }
        return shares;
    }

    private static List<String> lacking(NodeReport node, List<WorkerInfo> staying) {
        Set<String> offered = staying.stream().flatMap(DrainPlan::offers).collect(Collectors.toSet());
        return node.worker().stream()
                .flatMap(DrainPlan::offers)
                .filter(offer -> !offered.contains(offer))
                .distinct()
                .sorted()
                .toList();
    }

    private static Stream<String> offers(WorkerInfo worker) {
        return Stream.concat(worker.roles().stream(), worker.resources().keySet().stream());
    }
}
