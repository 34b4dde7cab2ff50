package io.akkord.cluster.cli.graph;

import io.akkord.cluster.cli.action.GraphActions;
import io.akkord.cluster.cli.command.CommandContext;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "retry",
        description = {
            "Retries failed tasks immediately.",
            "In a failed graph, the failed tasks run again. Tasks that are waiting for an automatic retry start"
                    + " without waiting for the rest of their backoff."
        })
public final class RetryCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private final ActionTarget target = new ActionTarget();

    public RetryCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        return target.apply(context, GraphActions.retry());
    }
}
