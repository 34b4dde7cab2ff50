package io.akkord.cluster.cli.graph;

import io.akkord.cluster.cli.action.GraphActions;
import io.akkord.cluster.cli.action.SharingOptions;
import io.akkord.cluster.cli.command.CommandContext;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "reassign",
        description = {
            "Changes the pool, priority or weight of graphs and schedules.",
            "Running tasks continue. Later children and runs inherit the new values."
        })
public final class ReassignCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private final ActionTarget target = new ActionTarget();

    @Mixin
    private final SharingOptions sharing = new SharingOptions();

    public ReassignCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        return target.apply(context, GraphActions.reassign(sharing.change()));
    }
}
