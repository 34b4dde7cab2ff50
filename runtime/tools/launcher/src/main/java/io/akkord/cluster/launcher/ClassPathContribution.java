package io.akkord.cluster.launcher;

import io.akkord.cluster.cli.command.CommandContribution;
import io.akkord.cluster.cli.output.Terminal;

/** Adds {@code akkord classpath}. */
public final class ClassPathContribution implements CommandContribution {

    @Override
    public String name() {
        return "classpath";
    }

    @Override
    public Object command() {
        return new ClassPathCommand(Terminal.system());
    }
}
