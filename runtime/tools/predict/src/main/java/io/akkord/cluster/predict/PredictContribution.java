package io.akkord.cluster.predict;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.CommandContribution;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.node.ClusterClient;

/** Adds {@code akkord predict}. */
public final class PredictContribution implements CommandContribution {

    @Override
    public String name() {
        return "predict";
    }

    @Override
    public Object command() {
        return new PredictCommand(new CommandContext(Terminal.system(), ClusterClient::connect));
    }
}
