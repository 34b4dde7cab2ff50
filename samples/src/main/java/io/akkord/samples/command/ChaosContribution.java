package io.akkord.samples.command;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.CommandContribution;
import io.akkord.samples.chaos.ChaosCommand;

/** Adds {@code akkord chaos}. */
public final class ChaosContribution implements CommandContribution {

    @Override
    public String name() {
        return "chaos";
    }

    @Override
    public Object command(CommandContext context) {
        return new ChaosCommand(context.terminal());
    }
}
