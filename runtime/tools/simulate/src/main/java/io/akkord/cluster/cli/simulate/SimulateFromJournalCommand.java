package io.akkord.cluster.cli.simulate;

import io.akkord.api.GraphDamagedException;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphOptions;
import io.akkord.api.Ordering;
import io.akkord.api.SettingsException;
import io.akkord.api.ShardingStrategy;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.JournalOptions;
import io.akkord.cluster.cli.command.StoredGraphArgument;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.simulation.recorded.RecordedRun;
import io.akkord.simulation.recorded.RunRecorder;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What a run that really happened would have taken on another cluster. */
@Command(
        name = "from-journal",
        description = {
            "Predicts how long a recorded run would take on another cluster.",
            "The command first simulates the completed run unchanged, which shows how far the simulation is from the"
                    + " real run time. It then simulates the run with the cluster size or scheduling"
                    + " policy that you choose.",
            "Tasks keep their recorded run times, so the prediction ignores contention between workers"
                    + " that share processors."
        })
final class SimulateFromJournalCommand implements Callable<Integer> {

    private static final double BITS_A_BYTE = 8;

    private final CommandContext context;

    @Mixin
    private final JournalOptions options = new JournalOptions();

    @Mixin
    private final StoredGraphArgument graph = new StoredGraphArgument();

    @Option(
            names = "--workers",
            description = "Sets the number of simulated workers. Default: the number in the recorded run.")
    private @Nullable Integer workers;

    @Option(
            names = "--slots",
            description = "Sets how many tasks each worker runs concurrently. Default: the number in the recorded run.")
    private @Nullable Integer slots;

    @Option(
            names = "--bandwidth",
            paramLabel = "GBIT",
            description =
                    "Sets each worker's network bandwidth in Gbit/s. Default: the measured bandwidth, or else 10.")
    private @Nullable Double bandwidth;

    @Option(
            names = "--strategy",
            description = "Sets the sharding strategy, which assigns tasks to workers. Default: the strategy of the"
                    + " recorded run.")
    private @Nullable String strategy;

    @Option(
            names = "--ordering",
            description = "Sets the ordering, which decides which ready task runs first. Default: the ordering of the"
                    + " recorded run.")
    private @Nullable String ordering;

    SimulateFromJournalCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        RecordedRun run = read();
        int count = workers == null ? run.workers() : requireAtLeastOne("--workers", workers);
        int each = slots == null ? run.slots() : requireAtLeastOne("--slots", slots);
        GraphOptions how = policy(run.options());
        long rate = bandwidth == null ? run.bytesPerSecond() : rate(bandwidth);
        WhatIf whatIf = WhatIf.of(run, count, each, rate, how);
        if (run.lives() > 1) {
            context.terminal()
                    .say("the run was interrupted " + (run.lives() - 1)
                            + " times, which the simulation does not model; the repeated work appears as"
                            + " simulation error");
        }
        if (options.json()) {
            context.terminal().data(whatIf.json(graph.name()));
        } else {
            whatIf.lines().forEach(context.terminal()::data);
        }
        return ExitCode.OK;
    }

    private RecordedRun read() {
        try (GraphJournal journal = options.open(graph.name())) {
            String id = JournalOptions.persistenceId(journal, graph.name());
            if (!JournalOptions.isGraph(id)) {
                throw new GraphNotFoundException(
                        graph.name() + " is not a graph; \"akkord journal list\" shows the graphs");
            }
            RunRecorder recorder = new RunRecorder();
            AtomicBoolean isFirst = new AtomicBoolean(true);
            Optional<Damage> damage = journal.forEach(id, GraphEventSchema.INSTANCE, stored -> {
                JournalOptions.requireBegin(graph.name(), stored, isFirst.getAndSet(false));
                recorder.accept(stored.event(), stored.wallMillis());
            });
            if (damage.isPresent()) {
                throw new GraphDamagedException(damage.get().message());
            }
            return recorder.run(JournalOptions.graphOf(id));
        }
    }

    private GraphOptions policy(GraphOptions of) {
        GraphOptions how = of;
        if (strategy != null) {
            how = how.withSharding(PolicyNames.one("--strategy", strategy, ShardingStrategy.values()));
        }
        return ordering == null ? how : how.withOrdering(PolicyNames.one("--ordering", ordering, Ordering.values()));
    }

    private static int requireAtLeastOne(String option, int value) {
        if (value < 1 || value > 100_000) {
            throw new SettingsException(option + " is " + value + "; give 1 to 100000");
        }
        return value;
    }

    private static long rate(double gigabits) {
        if (!(gigabits > 0) || gigabits > 1e6) {
            throw new SettingsException("--bandwidth is " + gigabits + "; give Gbit/s above 0, such as 10");
        }
        return (long) Math.max(1, gigabits * 1e9 / BITS_A_BYTE);
    }
}
