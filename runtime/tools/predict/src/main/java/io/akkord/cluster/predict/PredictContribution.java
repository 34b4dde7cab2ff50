package io.akkord.cluster.predict;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.CommandContribution;

/** Adds {@code akkord predict}. */
public final class PredictContribution implements CommandContribution {

    @Override
    public String name() {
        return "predict";
    }

    @Override
    public Object command(CommandContext context) {
        return new PredictCommand(context);
    }
}
