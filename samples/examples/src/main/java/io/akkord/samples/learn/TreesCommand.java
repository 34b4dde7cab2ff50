package io.akkord.samples.learn;

import io.akkord.Akkord;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.api.StableHash;
import io.akkord.api.Task;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.internal.Intake;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import io.akkord.learn.tree.Boosting;
import io.akkord.learn.tree.Forest;
import io.akkord.learn.tree.TreeModel;
import io.akkord.samples.support.KilledCluster;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.Place;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Trains trees on processes that are killed. */
@Command(
        name = "trees",
        description = {
            "Trains tree ensembles while processes crash.",
            "A random forest and boosted trees are trained on two workers, and all processes are killed"
                    + " with SIGKILL during each training run.",
            "The exit code is 0 only if each kill interrupted training and each model has the same"
                    + " digest as a model trained in this JVM without kills."
        })
public final class TreesCommand implements Callable<Integer> {

    private static final int WORKERS = 2;
    private static final int PARTITIONS = 4;
    private static final int PARTITION_ROWS = 25_000;
    private static final Clouds CLOUDS = new Clouds(20);
    private static final List<Learner> LEARNERS =
            List.of(Forest.ofTrees(200).withDepth(10), Boosting.ofRounds(300).withStretch(50));

    /** Both trainings grow trees throughout their last so many tasks. */
    private static final int LAST_TASKS = 20;

    private final Terminal terminal;

    @Option(
            names = "--kills",
            description = "Sets how many times all processes are killed during each training run. Default:"
                    + " ${DEFAULT-VALUE}.")
    private int kills;

    @Mixin
    private RunOptions run = new RunOptions();

    public TreesCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        Options.requireAtLeast("--kills", kills, 0);
        RunDirectory directory = run.directory("trees");
        List<Predicate<GraphStatus>> moments = IntStream.range(0, kills)
                .<Predicate<GraphStatus>>mapToObj(
                        kill -> status -> status.tasks() - status.recorded() <= LAST_TASKS - LAST_TASKS * kill / kills)
                .toList();
        boolean isRight = true;
        try (KilledCluster cluster = new KilledCluster(ProcessCluster.start(
                        ProcessCluster.Plan.of(directory.path(), WORKERS).withAllow(Place.ALLOWED)));
                Session inline = Akkord.inline()) {
            for (Learner learner : LEARNERS) {
                String name = learner.getClass().getSimpleName();
                int killsBefore = cluster.kills();
                String digest = digest(cluster.despiteKills(
                        learner.fit(rows(cluster.session())), GraphOptions.DEFAULT.withId(name), moments));
                String expected = digest(inline.compute(learner.fit(rows(inline))));
                int hits = cluster.kills() - killsBefore;
                terminal.say(
                        name + ": digest " + digest + " after " + hits + " kills, and " + expected + " without kills");
                run.print(
                        terminal,
                        Json.object()
                                .put("learner", name)
                                .put("digest", digest)
                                .put("digestWithoutKills", expected)
                                .put("killsWhileRunning", hits)
                                .put("load", Load.average()),
                        directory);
                isRight &= hits == kills && digest.equals(expected);
            }
        }
        return isRight ? ExitCode.OK : ExitCode.FAILED;
    }

    private static Dataset rows(Session session) {
        return new Intake(session, Layout.ofShape(CLOUDS.width()), Clouds.TARGET)
                .computed(
                        "clouds",
                        LongStream.range(0, PARTITIONS)
                                .mapToObj(seed -> Task.call(Clouds::rows, CLOUDS, PARTITION_ROWS, seed))
                                .toList());
    }

    private static String digest(Model model) {
        return HexFormat.of().toHexDigits(StableHash.of(((TreeModel) model).text()));
    }
}
