package io.akkord.cluster.cli.simulate;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.simulation.Soak;
import io.akkord.simulation.scenario.FaultSet;
import picocli.CommandLine.Command;

@Command(
        name = "sharing",
        description = {
            "Tests random graphs that compete for one cluster.",
            "Each seed produces one reproducible run, during which the command checks that no slot idles and"
                    + " no graph starves."
        })
final class SimulateSharingCommand extends SeededCommand {

    SimulateSharingCommand(CommandContext context) {
        super(context);
    }

    @Override
    Soak soak() {
        return Soak.sharing();
    }

    @Override
    FaultSet faults() {
        return FaultSet.ALL;
    }
}
