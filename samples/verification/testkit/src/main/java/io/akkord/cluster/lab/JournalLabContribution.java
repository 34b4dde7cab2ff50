package io.akkord.cluster.lab;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.CommandContribution;

/** Adds {@code akkord journal lab}. */
public final class JournalLabContribution implements CommandContribution {

    @Override
    public String group() {
        return "journal";
    }

    @Override
    public String name() {
        return "lab";
    }

    @Override
    public Object command(CommandContext context) {
        return new JournalLabCommand(context.terminal());
    }
}
