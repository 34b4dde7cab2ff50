package io.akkord.samples.drill;

import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.support.Options;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Tasks that wait for tasks, on processes that are killed. */
@Command(
        name = "nested",
        description = {
            "Add numbers by tasks that each compute the next one and wait for it; kill -9 all processes at once again and again.",
            "Exit code 0 only if the sum is right, and nothing ran again whose result was safe."
        })
public final class NestedCommand extends GrowingCommand {

    @Option(names = "--calls", description = "Calls of compute within tasks. Default: ${DEFAULT-VALUE}.")
    private int calls = 5_000;

    @Option(
            names = "--chains",
            description = "Tasks that begin: the fewer, the deeper the calls. Default: ${DEFAULT-VALUE}.")
    private int chains = 100;

    public NestedCommand(Terminal terminal) {
        super(terminal, "nested");
    }

    @Override
    DrillWork work(Trace trace) {
        Options.requireAtLeast("--calls", calls, 1);
        Options.requireAtLeast("--chains", chains, 1);
        return new NestedSums(calls + chains, chains, trace);
    }
}
