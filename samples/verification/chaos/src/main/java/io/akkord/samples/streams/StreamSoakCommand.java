package io.akkord.samples.streams;

import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.support.Options;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The soak of streams as a command. */
@Command(
        name = "streams",
        description = {
            "Runs a soak test of a stream in virtual time.",
            "The stream processes a day of clicks under injected faults. The command checks the result"
                    + " of each window and how much data is retained."
        })
public final class StreamSoakCommand implements Callable<Integer> {

    private static final int FEWEST_CLICKS = 10_000;

    private final Terminal terminal;

    @Option(
            names = "--seeds",
            description = "Sets the number of simulated days, each of which has its own seed. Default:"
                    + " ${DEFAULT-VALUE}.")
    private int seeds = 1;

    @Option(names = "--from", description = "Sets the first seed. Default: ${DEFAULT-VALUE}.")
    private long from = 1;

    @Option(
            names = "--clicks",
            description = "Sets the approximate number of clicks per simulated day. Default: ${DEFAULT-VALUE}.")
    private int clicks = 1_000_000;

    @Option(
            names = "--minutes",
            description = "Sets the minutes of virtual time over which the clicks arrive. Default: ${DEFAULT-VALUE}.")
    private int minutes = 60;

    @Option(names = "--json", description = "Prints the results as JSON, with one object per seed.")
    private boolean json;

    public StreamSoakCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        Options.requireAtLeast("--seeds", seeds, 1);
        Options.requireAtLeast("--clicks", clicks, FEWEST_CLICKS);
        Options.requireAtLeast("--minutes", minutes, 1);
        boolean isRight = true;
        for (long seed = from; seed < from + seeds; seed++) {
            StreamSoak.Outcome outcome = StreamSoak.run(seed, clicks, Duration.ofMinutes(minutes));
            terminal.data(json ? json(seed, outcome) : text(seed, outcome));
            isRight &= outcome.wrong() == 0;
        }
        return isRight ? ExitCode.OK : ExitCode.FAILED;
    }

    private static Json json(long seed, StreamSoak.Outcome outcome) {
        return Json.object()
                .put("seed", seed)
                .put("clicks", outcome.end().read())
                .put("windows", outcome.end().written())
                .put("wrong", outcome.wrong())
                .put("late", outcome.end().late())
                .put("poison", outcome.end().poison())
                .put("restarts", outcome.restarts())
                .put("batchesWrittenAgain", outcome.repeats())
                .put(
                        "graphsKept",
                        outcome.levels().stream().map(StreamSoak.Level::graphs).toList())
                .put(
                        "tasksKept",
                        outcome.levels().stream().map(StreamSoak.Level::tasks).toList())
                .put(
                        "heapBytes",
                        outcome.levels().stream()
                                .map(StreamSoak.Level::heapBytes)
                                .toList());
    }

    private static String text(long seed, StreamSoak.Outcome outcome) {
        return String.format(
                Locale.ROOT,
                "seed %d: %,d clicks, %,d windows, %,d wrong, %,d restarts; by quarters, graphs kept %s and MB of heap %s",
                seed,
                outcome.end().read(),
                outcome.end().written(),
                outcome.wrong(),
                outcome.restarts(),
                outcome.levels().stream().map(StreamSoak.Level::graphs).toList(),
                outcome.levels().stream()
                        .map(level -> level.heapBytes() / 1_000_000)
                        .toList());
    }
}
