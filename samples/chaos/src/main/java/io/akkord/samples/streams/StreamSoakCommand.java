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
        description =
                "Run a day's clicks through a stream in virtual time, with faults, and check each window and what is kept.")
public final class StreamSoakCommand implements Callable<Integer> {

    private static final int FEWEST_CLICKS = 10_000;

    private final Terminal terminal;

    @Option(names = "--seeds", description = "How many days. Default: ${DEFAULT-VALUE}.")
    private int seeds = 1;

    @Option(names = "--from", description = "The first seed. Default: ${DEFAULT-VALUE}.")
    private long from = 1;

    @Option(names = "--clicks", description = "Of a day, about. Default: ${DEFAULT-VALUE}.")
    private int clicks = 1_000_000;

    @Option(names = "--minutes", description = "Of virtual time, in which they come. Default: ${DEFAULT-VALUE}.")
    private int minutes = 60;

    @Option(names = "--json", description = "Print the outcome as JSON, one object a seed.")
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
