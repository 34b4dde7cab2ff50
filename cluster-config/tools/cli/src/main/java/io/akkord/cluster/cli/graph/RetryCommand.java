package io.akkord.cluster.cli.graph;

import io.akkord.cluster.cli.action.GraphActions;
import io.akkord.cluster.cli.command.CommandContext;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "retry",
        description =
                "Run the failed tasks of failed graphs again, and start the next try of tasks that are being retried now.")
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
