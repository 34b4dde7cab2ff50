package io.akkord.samples.drill;

import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.support.Options;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Tasks that wait for tasks, on processes that are killed. */
@Command(
        name = "nested",
        description = {
            "Runs nested task calls that survive crashes.",
            "The sample adds numbers with tasks that each call the next task and wait for its result."
                    + " During the run, all processes are repeatedly killed with SIGKILL and restarted.",
            "The exit code is 0 only if the sum is correct and no task with a durable result ran again."
        })
public final class NestedCommand extends GrowingCommand {

    @Option(
            names = "--calls",
            description = "Sets the number of times that a task calls another task with compute(). Default:"
                    + " ${DEFAULT-VALUE}.")
    private int calls = 5_000;

    @Option(
            names = "--chains",
            description = "Sets the number of top-level tasks. With fewer top-level tasks, the calls are nested more"
                    + " deeply. Default: ${DEFAULT-VALUE}.")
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
