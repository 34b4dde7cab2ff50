package io.akkord.cluster.scaling;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.CommandContribution;
import io.akkord.cluster.cli.command.CommandGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Adds {@code akkord scale}, with the kinds that modules contribute below it. */
@Command(
        name = ScaleCommand.GROUP,
        description = {
            "Adds and removes workers as the load changes.",
            "The scaler starts workers when graphs have work for them and drains workers that are idle."
                    + " The subcommand selects the platform on which the workers run."
        })
public final class ScaleContribution implements CommandContribution, Runnable {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Override
    public String name() {
        return ScaleCommand.GROUP;
    }

    @Override
    public Object command(CommandContext context) {
        return CommandGroup.of(this).addContributions(context, ScaleCommand.GROUP);
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "Specify the platform that runs the workers: "
                        + String.join(", ", spec.subcommands().keySet()));
    }
}
