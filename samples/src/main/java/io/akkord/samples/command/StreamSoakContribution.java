package io.akkord.samples.command;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.CommandContribution;
import io.akkord.samples.streams.StreamSoakCommand;

/** Adds {@code akkord simulate streams}. */
public final class StreamSoakContribution implements CommandContribution {

    @Override
    public String group() {
        return "simulate";
    }

    @Override
    public String name() {
        return "streams";
    }

    @Override
    public Object command(CommandContext context) {
        return new StreamSoakCommand(context.terminal());
    }
}
