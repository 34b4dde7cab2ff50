package io.akkord.cluster.cli.node;

import io.akkord.cluster.cli.command.ClusterOptions;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.core.graph.ClusterVersion;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The last step of a rolling upgrade. */
@Command(
        name = "upgrade",
        description = {
            "Raises the cluster version to finish a rolling upgrade.",
            "Run this command after all nodes have been upgraded to this release. The command enables the new"
                    + " release's storage formats and messages, so the cluster can no longer be rolled back to an"
                    + " older release."
        })
public final class UpgradeCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final ClusterOptions cluster = new ClusterOptions();

    public UpgradeCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        try (ClusterAccess access = cluster.connect(context)) {
            access.admin().raiseVersion();
            context.terminal()
                    .data(
                            cluster.json()
                                    ? Json.object().put("version", ClusterVersion.NEWEST)
                                    : "the cluster has version " + ClusterVersion.NEWEST);
            return ExitCode.OK;
        }
    }
}
