package io.akkord.samples.command;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.CommandContribution;
import io.akkord.samples.images.DemoCommand;

/** Adds {@code akkord demo}. */
public final class DemoContribution implements CommandContribution {

    @Override
    public String name() {
        return "demo";
    }

    @Override
    public Object command(CommandContext context) {
        return new DemoCommand(context.terminal());
    }
}
