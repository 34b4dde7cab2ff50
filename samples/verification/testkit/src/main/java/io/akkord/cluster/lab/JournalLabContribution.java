package io.akkord.cluster.lab;

import io.akkord.cluster.cli.command.CommandContribution;
import io.akkord.cluster.cli.output.Terminal;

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
    public Object command() {
        return new JournalLabCommand(Terminal.system());
    }
}
