package io.akkord.cluster.cli.node;

import io.akkord.cluster.cli.command.ClusterOptions;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.HumanFormat;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.TextTable;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.core.admin.NodeReport;
import io.akkord.core.liveness.WorkerInfo;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "nodes",
        description = {
            "Lists the nodes of a cluster.",
            "For each node, the list shows the roles, version, busy slots, memory use and time since the"
                    + " last heartbeat."
        })
public final class NodesCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final ClusterOptions cluster = new ClusterOptions();

    public NodesCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        try (ClusterAccess access = cluster.connect(context)) {
            List<NodeReport> nodes = access.admin().nodes();
            if (cluster.json()) {
                nodes.forEach(node -> context.terminal().data(json(node)));
            } else {
                context.terminal().data(table(nodes));
            }
            return ExitCode.OK;
        }
    }

    /** What a node does not tell is left out, not given as 0. */
    public static Json json(NodeReport node) {
        Json json = Json.object()
                .put("address", node.address())
                .put("roles", node.roles())
                .put("state", node.state().name())
                .put("version", node.version().isEmpty() ? "unknown" : node.version())
                .put("slots", node.worker().map(WorkerInfo::slots).orElse(0));
        node.lease()
                .ifPresent(lease -> json.put("worker", lease.worker().workerId())
                        .put("heartbeatAgeMillis", lease.silentMillis())
                        .put("resultLimitBytes", lease.worker().memoryBytes()));
        node.load()
                .ifPresent(load -> json.put("busySlots", load.busySlots())
                        .put("resultBytes", load.resultBytes())
                        .put("spilledBytes", load.spilledBytes())
                        .put("heapBytes", load.heapBytes())
                        .put("heapLimitBytes", load.heapLimitBytes()));
        return json;
    }

    public static TextTable table(List<NodeReport> nodes) {
        TextTable table = new TextTable(
                "ADDRESS", "ROLES", "STATE", "VERSION", ">BUSY", ">RESULTS", ">SPILLED", ">HEAP", ">HEARTBEAT");
        for (NodeReport node : nodes) {
            Optional<NodeReport.Load> ofWorker =
                    node.load().filter(load -> node.lease().isPresent());
            String busy = ofWorker.map(load -> String.valueOf(load.busySlots())).orElse("?");
            table.add(
                    node.address(),
                    String.join(",", node.roles()),
                    node.state(),
                    node.version(),
                    node.worker().map(worker -> busy + "/" + worker.slots()).orElse(""),
                    ofWorker.map(load -> HumanFormat.bytes(load.resultBytes())).orElse(""),
                    ofWorker.map(load -> HumanFormat.bytes(load.spilledBytes())).orElse(""),
                    node.load()
                            .map(load -> HumanFormat.bytes(load.heapBytes()) + " of "
                                    + HumanFormat.bytes(load.heapLimitBytes()))
                            .orElse(""),
                    node.lease().map(lease -> lease.silentMillis() + " ms").orElse(""));
        }
        return table;
    }
}
