package io.akkord.cluster.cli.graph;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus;
import io.akkord.cluster.cli.command.ClusterOptions;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.GraphArgument;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.node.ClusterAccess;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "cancel", description = "Cancel a graph. Its running tasks are interrupted, and its clean-up runs.")
public final class CancelCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private final GraphArgument graph = new GraphArgument();

    @Option(names = "--reason", defaultValue = "by akkord cancel", description = "Why; the journal keeps it.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private String reason;

    @Option(names = "--force", description = "End the graph at once, without its clean-up.")
    private boolean force;

    public CancelCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        try (ClusterAccess access = cluster.connect(context)) {
            Answers.status(access, graph.id());
            GraphHandle<?> handle = access.session().attach(graph.id());
            GraphStatus status = Answers.of(force ? handle.terminate(reason) : handle.cancel(reason));
            StatusView.print(status, cluster.json(), context.terminal());
            return ExitCode.OK;
        }
    }
}
