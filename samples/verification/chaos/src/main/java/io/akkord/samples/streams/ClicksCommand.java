package io.akkord.samples.streams;

import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.clicks.Kafka;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The drill of streams as a command. */
@Command(
        name = "clicks",
        description = {
            "Checks that a stream counts each click exactly once.",
            "The stream sums clicks on a local cluster whose processes are killed. After the streaming run, the same"
                    + " program processes the same clicks from files."
        })
public final class ClicksCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Option(
            names = "--kafka",
            description = "Reads and writes topics on a real Kafka broker, which Maven downloads. By default, the"
                    + " stream reads and writes files.")
    private boolean kafka;

    @Option(
            names = "--minutes",
            description = "Sets the minimum time for which clicks are produced, in minutes. Default: ${DEFAULT-VALUE}.")
    private int minutes = 1;

    @Option(
            names = "--kills",
            description = "Sets the number of kills. Successive kills hit all processes at once, a worker, the"
                    + " coordinator and the Kafka broker, in rotation. Default: ${DEFAULT-VALUE}.")
    private int kills = 2;

    @Option(names = "--rate", description = "Sets the number of clicks per second. Default: ${DEFAULT-VALUE}.")
    private int rate = 2_000;

    @Mixin
    private RunOptions run = new RunOptions();

    public ClicksCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        Options.requireAtLeast("--minutes", minutes, 0);
        Options.requireAtLeast("--kills", kills, 0);
        Options.requireAtLeast("--rate", rate, 1);
        RunDirectory directory = run.directory("clicks");
        terminal.say("clicks  " + rate + " a second, " + (kafka ? "through Kafka" : "in files") + "   directory: "
                + directory.path());
        ClicksDrill.Outcome outcome;
        try (Kafka broker = kafka ? Kafka.start() : null) {
            outcome = new ClicksDrill(directory.path(), Optional.ofNullable(broker), terminal::say)
                    .run(Duration.ofMinutes(minutes), kills, rate);
        }
        terminal.say(String.format(
                Locale.ROOT,
                "%,d clicks in %,d windows: %,d wrong, %,d recorded tasks run again; files give %s",
                outcome.clicks(),
                outcome.windows(),
                outcome.wrong(),
                outcome.recordedRunAgain(),
                outcome.filesAreEqual() ? "the same" : "OTHERS"));
        run.print(
                terminal,
                Json.object()
                        .put("sample", "clicks")
                        .put("kafka", kafka)
                        .put("kills", kills)
                        .put("clicks", outcome.clicks())
                        .put("windows", outcome.windows())
                        .put("wrong", outcome.wrong())
                        .put("late", outcome.late())
                        .put("filesAreEqual", outcome.filesAreEqual())
                        .put("recordedAtKills", outcome.recordedAtKills())
                        .put("recordedRunAgain", outcome.recordedRunAgain())
                        .put("graphsKept", outcome.graphsKept())
                        .put("load", Load.average()),
                directory);
        return outcome.isRight() ? ExitCode.OK : ExitCode.FAILED;
    }
}
