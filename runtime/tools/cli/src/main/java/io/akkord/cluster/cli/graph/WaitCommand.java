package io.akkord.cluster.cli.graph;

import io.akkord.api.GraphStatus;
import io.akkord.cluster.cli.command.ClusterOptions;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.DurationConverter;
import io.akkord.cluster.cli.command.GraphArgument;
import io.akkord.cluster.node.ClusterAccess;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "wait",
        description = {
            "Waits until a graph has finished.",
            "The exit code is 0 if the graph completed, 1 if it failed, 4 if it was cancelled, and 5 if"
                    + " the wait timed out."
        })
public final class WaitCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private final GraphArgument graph = new GraphArgument();

    @Option(
            names = "--timeout",
            converter = DurationConverter.class,
            defaultValue = "365d",
            showDefaultValue = picocli.CommandLine.Help.Visibility.NEVER,
            description =
                    "Stops waiting after this time, such as 90s or 1h30m. The graph keeps running if the wait times"
                            + " out. Default: 365d.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private Duration timeout;

    public WaitCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        try (ClusterAccess access = cluster.connect(context)) {
            GraphStatus status = GraphWait.forEnd(access, graph.id(), timeout, context.terminal());
            StatusView.print(status, cluster.json(), context.terminal());
            return StatusView.exitCode(status);
        }
    }
}
