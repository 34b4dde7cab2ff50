package io.akkord.cluster.cli.simulate;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.simulation.Soak;
import io.akkord.simulation.scenario.FaultSet;
import picocli.CommandLine.Command;

@Command(
        name = "leases",
        description = {
            "Tests the leases of coordinators under partial failures.",
            "Each seed produces one reproducible run, during which the command checks that only one cluster serves and that healthy coordinators stay in it."
        })
final class SimulateLeasesCommand extends SeededCommand {

    SimulateLeasesCommand(CommandContext context) {
        super(context);
    }

    @Override
    Soak soak() {
        return Soak.leases();
    }

    @Override
    FaultSet faults() {
        return FaultSet.ALL;
    }
}
