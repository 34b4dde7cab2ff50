package io.akkord.cluster.launcher;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.CommandContribution;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.node.ClusterClient;

/** Adds {@code akkord stream}. */
public final class StreamContribution implements CommandContribution {

    @Override
    public String name() {
        return "stream";
    }

    @Override
    public Object command() {
        return StreamCommand.group(new CommandContext(Terminal.system(), ClusterClient::connect));
    }
}
