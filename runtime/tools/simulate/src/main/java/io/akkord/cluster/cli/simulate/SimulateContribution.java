package io.akkord.cluster.cli.simulate;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.CommandContribution;

/** Adds {@code akkord simulate}. */
public final class SimulateContribution implements CommandContribution {

    @Override
    public String name() {
        return "simulate";
    }

    @Override
    public Object command(CommandContext context) {
        return SimulateCommand.group(context);
    }
}
