package io.akkord.cluster.cli.simulate;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.CommandGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The commands that run graphs on a cluster that is only simulated, in virtual time. */
@Command(
        name = "simulate",
        description = {
            "Runs graphs on a simulated cluster.",
            "The simulation uses virtual time and the same scheduling code as a real cluster."
        })
public final class SimulateCommand implements Runnable {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    /** With the commands below it. */
    public static CommandGroup group(CommandContext context) {
        return CommandGroup.of(new SimulateCommand())
                .add("soak", () -> new SimulateSoakCommand(context))
                .add("sharing", () -> new SimulateSharingCommand(context))
                .add("leases", () -> new SimulateLeasesCommand(context))
                .add("exhaustive", () -> new SimulateExhaustiveCommand(context))
                .add("mutants", () -> new SimulateMutantsCommand(context))
                .add("run", () -> new SimulateRunCommand(context))
                .add("quality", () -> new SimulateQualityCommand(context))
                .add("from-journal", () -> new SimulateFromJournalCommand(context))
                .addContributions(context, "simulate");
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "Specify a subcommand of simulate: "
                        + String.join(", ", spec.subcommands().keySet()) + ".");
    }
}
