package io.akkord.cluster.cli.simulate;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.simulation.Soak;
import io.akkord.simulation.scenario.FaultSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "soak",
        description = {
            "Tests random graphs under random faults.",
            "Each seed produces one reproducible run, during which the command checks the invariants of"
                    + " the runtime."
        })
final class SimulateSoakCommand extends SeededCommand {

    @Option(
            names = "--faults",
            defaultValue = "ALL",
            description = "Selects the faults to inject: ${COMPLETION-CANDIDATES}. Default: ALL.")
    private FaultSet faults;

    @SuppressWarnings("NullAway.Init") // set by picocli
    SimulateSoakCommand(CommandContext context) {
        super(context);
    }

    @Override
    Soak soak() {
        return new Soak(faults);
    }

    @Override
    FaultSet faults() {
        return faults;
    }
}
