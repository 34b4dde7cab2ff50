package io.akkord.samples.bench.stream;

import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.clicks.Kafka;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.RunOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The benchmark of streams as a command. */
@Command(
        name = "stream",
        description = {
            "Measures the throughput and latency of a Kafka stream.",
            "The stream reads one topic and writes another on a real broker, which Maven downloads."
        })
public final class StreamBenchCommand implements Callable<Integer> {

    private static final int FEWEST_CLICKS = 300_000;

    private final Terminal terminal;

    @Option(
            names = "--clicks",
            description = "Sets the number of clicks that are preloaded into the topic to measure throughput. Default:"
                    + " ${DEFAULT-VALUE}.")
    private long clicks = 6_000_000;

    @Option(
            names = "--seconds",
            description =
                    "Sets for how many seconds clicks are produced to measure latency. Default: ${DEFAULT-VALUE}.")
    private int seconds = 40;

    @Option(
            names = "--peers",
            paramLabel = "DIR",
            description = "Also measures other systems, using the programs in this directory.")
    private @Nullable Path peers;

    @Mixin
    private RunOptions run = new RunOptions();

    public StreamBenchCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        Options.requireAtLeast("--clicks", clicks, FEWEST_CLICKS);
        Options.requireAtLeast("--seconds", seconds, 1);
        if (peers != null && !Files.isDirectory(peers)) {
            throw new SettingsException(
                    "--peers " + peers + " is not a directory; specify samples/verification/benchmarks/peers");
        }
        Path directory = run.directory("stream").path().toAbsolutePath();
        List<Contender> contenders = new ArrayList<>(List.of(new OwnStreams(directory)));
        contenders.addAll(peers == null ? List.of() : PeerStreams.in(peers, directory));
        terminal.say(String.format(
                Locale.ROOT,
                "stream  sums of %,d clicks, then %,d a second for %d s",
                clicks,
                StreamBench.PER_SECOND,
                seconds));
        boolean isRight = true;
        try (Kafka kafka = Kafka.start()) {
            StreamBench bench = new StreamBench(kafka, clicks);
            for (Contender contender : contenders) {
                terminal.say("Measuring the throughput of " + contender.name());
                StreamBench.Rate rate = bench.rate(contender);
                terminal.say("Measuring the latency of " + contender.name());
                print(contender, rate, bench.latency(contender, Duration.ofSeconds(seconds)));
                isRight &= rate.isRight();
            }
        }
        return isRight ? ExitCode.OK : ExitCode.FAILED;
    }

    private void print(Contender contender, StreamBench.Rate rate, StreamBench.Latency latency) {
        terminal.say(String.format(
                Locale.ROOT,
                "  %-13s %,9.0f clicks/s%s; to the sink p50 %d ms, p99 %d ms",
                contender.name(),
                rate.perSecond(),
                rate.isRight() ? "" : ", with WRONG SUMS",
                latency.p50Millis(),
                latency.p99Millis()));
        run.print(
                terminal,
                Json.object()
                        .put("bench", "stream")
                        .put("system", contender.name())
                        .put("clicks", clicks)
                        .put("perSecond", rate.perSecond())
                        .put("seconds", rate.seconds())
                        .put("right", rate.isRight())
                        .put("p50Millis", latency.p50Millis())
                        .put("p99Millis", latency.p99Millis())
                        .put("load", Load.average()));
    }
}
