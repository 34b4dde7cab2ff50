package io.akkord.samples.command;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.CommandContribution;

/** Adds {@code akkord run}. */
public final class RunContribution implements CommandContribution {

    @Override
    public String name() {
        return "run";
    }

    @Override
    public Object command(CommandContext context) {
        return RunCommand.group(context.terminal());
    }
}
