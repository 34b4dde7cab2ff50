package io.akkord.cluster.launcher;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.CommandContribution;

/** Adds {@code akkord warm-up}. */
public final class WarmUpContribution implements CommandContribution {

    @Override
    public String name() {
        return "warm-up";
    }

    @Override
    public Object command(CommandContext context) {
        return new WarmUpCommand();
    }
}
