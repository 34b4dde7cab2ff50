package io.akkord.samples.learn;

import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.StableHash;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.network.Network;
import io.akkord.samples.learn.Digits.Fold;
import io.akkord.samples.support.KilledCluster;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.Place;
import io.akkord.samples.support.Repeats;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@link Digits} on processes that are killed. */
@Command(
        name = "digits",
        description = {
            "Trains a convolutional network while processes crash.",
            "The network is trained on five folds of handwritten digits, and all processes are killed"
                    + " with SIGKILL during training. The digest of the weights is the same for any number of"
                    + " kills and workers.",
            "The exit code is 0 only if each kill interrupted the training and no task with a durable"
                    + " result ran again."
        })
public final class DigitsCommand implements Callable<Integer> {
    private static final double NANOS_A_SECOND = 1e9;

    private final Terminal terminal;

    @Option(names = "--kills", description = "Sets how many times all processes are killed. Default: ${DEFAULT-VALUE}.")
    private int kills;

    @Option(names = "--workers", description = "Sets the number of worker processes. Default: ${DEFAULT-VALUE}.")
    private int workers = 2;

    @Option(
            names = "--epochs",
            description = "Sets the number of passes over the training data. Default: ${DEFAULT-VALUE}.")
    private int epochs = Digits.NETWORK.epochs();

    @Mixin
    private RunOptions run = new RunOptions();

    public DigitsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        Options.requireAtLeast("--kills", kills, 0);
        Options.requireAtLeast("--workers", workers, 1);
        Options.requireAtLeast("--epochs", epochs, 1);
        RunDirectory directory = run.directory("digits");
        terminal.say("digits  on " + workers + " workers, " + kills + " kills of all processes   journal: "
                + directory.path());
        long start = System.nanoTime();
        KilledCluster cluster = new KilledCluster(ProcessCluster.start(
                ProcessCluster.Plan.of(directory.path(), workers).withAllow(Place.ALLOWED)));
        List<Fold> folds;
        try (cluster) {
            Network network = Digits.NETWORK.withEpochs(epochs);
            Dataset digits = SampleData.DIGITS.in(cluster.session());
            GraphOptions named = GraphOptions.DEFAULT.withId(directory.name());
            folds = cluster.despiteKills(Digits.folds(network, digits), named, moments(network, digits));
        }
        long runAgain =
                cluster.repeats().stream().mapToLong(Repeats::recordedRunAgain).sum();
        Json outcome = describe(folds)
                .put("workers", workers)
                .put("kills", kills)
                .put("killsWhileRunning", cluster.kills())
                .put("recordedRunAgain", runAgain)
                .put("seconds", (System.nanoTime() - start) / NANOS_A_SECOND)
                .put("load", Load.average());
        terminal.say(cluster.kills() + " kills hit the training; ran again with a durable result: " + runAgain);
        terminal.say("next: " + directory.journalCommand());
        run.print(terminal, outcome, directory);
        return cluster.kills() == kills && runAgain == 0 ? ExitCode.OK : ExitCode.FAILED;
    }

    /** Evenly spread over tasks that there will be for sure: of each step its shards, their sum and the update. */
    private List<Predicate<GraphStatus>> moments(Network network, Dataset digits) {
        long steps = digits.count() * (Digits.FOLDS - 1) * network.epochs() / network.batch();
        long tasks = steps * (network.shards() + 2);
        return IntStream.rangeClosed(1, kills)
                .<Predicate<GraphStatus>>mapToObj(kill -> status -> status.recorded() >= tasks * kill / (kills + 1))
                .toList();
    }

    /** Of those of all folds. */
    static String digest(List<Fold> folds) {
        return HexFormat.of()
                .toHexDigits(StableHash.of(folds.stream().map(Fold::digest).toList()));
    }

    private Json describe(List<Fold> folds) {
        List<Double> accuracies = folds.stream().map(Fold::accuracy).toList();
        double accuracy = folds.stream().mapToDouble(Fold::accuracy).average().orElseThrow();
        String digest = digest(folds);
        terminal.say(String.format(Locale.ROOT, "accuracy %.4f, digest of the weights %s", accuracy, digest));
        return Json.object().put("accuracy", accuracy).put("digest", digest).put("folds", accuracies);
    }
}
