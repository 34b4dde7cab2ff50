package io.akkord.cluster.cli.graph;

import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.cluster.cli.command.ClusterOptions;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.GraphArgument;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.node.ClusterAccess;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "delete",
        description = {
            "Deletes a finished graph and its results.",
            "The command can also delete a value that a program stored in the cluster with publish or scatter. To"
                    + " delete a graph that is still running, cancel the graph first."
        })
public final class DeleteCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private final GraphArgument graph = new GraphArgument();

    public DeleteCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        try (ClusterAccess access = cluster.connect(context)) {
            GraphStatus status = Answers.status(access, graph.id());
            if (!status.state().isFinal()) {
                throw new GraphRejectedException(
                        "graph " + graph.id() + " has not finished; cancel it first with: akkord cancel " + graph.id());
            }
            access.session().delete(graph.id());
            StatusView.print(status, cluster.json(), context.terminal());
            return ExitCode.OK;
        }
    }
}
