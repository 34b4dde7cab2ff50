package io.akkord.samples.sweep;

import io.akkord.Sweep;
import io.akkord.api.SettingsException;
import io.akkord.api.SweepReport;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.support.Options;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The sweep of {@link Holiday} as a command. */
@Command(
        name = "sweep",
        description = {
            "Tests a saga of five steps by disturbing it at every point.",
            "The sample runs in this JVM in virtual time, and exits with 1 if it finds a violation."
        })
public final class SweepCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Option(names = "--bug", description = "Makes the payment ignore its idempotency token.")
    private boolean bug;

    @Option(names = "--seed", description = "Sets the seed of the order and the samples. Default: ${DEFAULT-VALUE}.")
    private long seed = 1;

    @Option(names = "--only", paramLabel = "RUN", description = "Repeats the one run that a report names.")
    private @Nullable String only;

    @Option(
            names = "--rounds",
            description =
                    "Repeats the whole sweep, and reports the last round. The first ones warm up the JVM. Default: ${DEFAULT-VALUE}.")
    private int rounds = 2;

    @Option(
            names = "--parallelism",
            description = "Sets the number of runs at a time. Default: the number of processors.")
    private int parallelism = Runtime.getRuntime().availableProcessors();

    @Option(names = "--json", description = "Prints the result as one JSON object.")
    private boolean json;

    public SweepCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        Sweep<Providers> sweep = configured();
        Options.requireAtLeast("--rounds", rounds, 1);
        for (int round = 1; round < rounds; round++) {
            sweep.run();
        }
        long began = System.nanoTime();
        SweepReport report = sweep.run();
        long runsPerSecond = Math.round(report.runs() * 1e9 / (System.nanoTime() - began));
        terminal.data(
                json
                        ? Json.object()
                                .put("points", report.points())
                                .put("runs", report.runs())
                                .put("violations", report.violations().size())
                                .put("seed", seed)
                                .put("trace", report.trace())
                                .put("parallelism", parallelism)
                                .put("runsPerSecond", runsPerSecond)
                                .put("report", report.toString())
                        : report);
        terminal.say(runsPerSecond + " runs a second" + (rounds == 1 ? ", including the warm-up" : "") + "; trace "
                + report.trace());
        return report.violations().isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    private Sweep<Providers> configured() {
        Options.requireAtLeast("--parallelism", parallelism, 1);
        Sweep<Providers> sweep = Holiday.sweep(bug).withSeed(seed).withParallelism(parallelism);
        try {
            return only == null ? sweep : sweep.only(only);
        } catch (IllegalArgumentException e) {
            throw new SettingsException("--only " + e.getMessage());
        }
    }
}
