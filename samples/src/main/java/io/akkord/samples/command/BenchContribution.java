package io.akkord.samples.command;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.CommandContribution;

/** Adds {@code akkord bench}. */
public final class BenchContribution implements CommandContribution {

    @Override
    public String name() {
        return "bench";
    }

    @Override
    public Object command(CommandContext context) {
        return BenchCommand.group(context.terminal());
    }
}
