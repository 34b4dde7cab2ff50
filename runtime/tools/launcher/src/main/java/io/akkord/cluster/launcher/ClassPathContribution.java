package io.akkord.cluster.launcher;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.CommandContribution;

/** Adds {@code akkord classpath}. */
public final class ClassPathContribution implements CommandContribution {

    @Override
    public String name() {
        return "classpath";
    }

    @Override
    public Object command(CommandContext context) {
        return new ClassPathCommand(context.terminal());
    }
}
