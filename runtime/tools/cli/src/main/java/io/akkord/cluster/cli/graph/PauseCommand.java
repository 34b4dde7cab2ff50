package io.akkord.cluster.cli.graph;

import io.akkord.cluster.cli.action.GraphActions;
import io.akkord.cluster.cli.command.CommandContext;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "pause",
        description = {
            "Pauses graphs.",
            "Tasks that are already running finish, but no new tasks start until you run \"akkord" + " resume\"."
        })
public final class PauseCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private final ActionTarget target = new ActionTarget();

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "Records a reason for the pause, which appears in the graph's status.")
    private String reason = "";

    public PauseCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        return target.apply(context, GraphActions.pause(reason));
    }
}
