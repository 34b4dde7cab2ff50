package io.akkord.cluster.launcher;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.CommandContribution;

/** Adds {@code akkord stream}. */
public final class StreamContribution implements CommandContribution {

    @Override
    public String name() {
        return "stream";
    }

    @Override
    public Object command(CommandContext context) {
        return StreamCommand.group(context);
    }
}
