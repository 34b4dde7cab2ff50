package io.akkord.cluster.cli.journal;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.JournalSource;
import io.akkord.cluster.cli.command.UserClasses;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.HumanFormat;
import io.akkord.cluster.cli.output.Json;
import io.akkord.execution.check.Obstacle;
import io.akkord.execution.check.Obstacle.Reason;
import io.akkord.persistence.check.JournalReplayCheck;
import io.akkord.persistence.replay.GraphJournal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Finds the open workflows that new code would stop. */
@Command(
        name = "replay-check",
        description = {
            "Lists the open workflows that new code would stop.",
            "The command replays the workflow methods of a journal or of exports in this JVM. It runs no step and does"
                    + " not change the journal. If a coordinator has the journal directory open, add --cluster.",
            "The exit code is 0 if every open graph would go on, and 1 if one would stop or if the check cannot tell."
        })
public final class ReplayCheckCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final JournalSource source = new JournalSource();

    @Parameters(
            paramLabel = "FILE",
            description = "Checks these files of \"akkord journal export\" instead of a journal.")
    private List<Path> exports = new ArrayList<>();

    @Option(
            names = "--classpath",
            required = true,
            split = "[:;]",
            paramLabel = "JAR",
            description = "Loads the new code from these jars or class directories.")
    private List<Path> classpath = new ArrayList<>();

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "Checks only the graphs whose names begin with this text.")
    private String prefix = "";

    @Option(
            names = "--accept-changed",
            description = "Assumes that changed code of undeclared methods will be accepted, as with the setting"
                    + " akkord.code.changed = accept.")
    private boolean acceptsChanged;

    public ReplayCheckCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        JournalReplayCheck check = new JournalReplayCheck(
                UserClasses.loader(classpath), graph -> graph.value().startsWith(prefix));
        if (exports.isEmpty()) {
            source.use(
                    context,
                    () -> read(check, source.options().open(), true),
                    access -> read(
                            check,
                            JournalSource.journalOf(access),
                            source.options().namesCheckpoints()
                                    || source.options().database().isPresent()));
        }
        exports.forEach(check::ofExport);
        List<Obstacle> obstacles = check.obstacles().stream()
                .filter(each -> !acceptsChanged || each.reason() != Reason.CHANGED_CODE)
                .toList();
        obstacles.forEach(this::print);
        printSummary(check.graphs(), obstacles);
        return obstacles.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    private JournalReplayCheck read(JournalReplayCheck check, GraphJournal opened, boolean knowsCheckpoints) {
        try (GraphJournal journal = opened) {
            check.of(journal, knowsCheckpoints ? Optional.of(source.options().checkpoints("")) : Optional.empty());
        }
        return check;
    }

    private void print(Obstacle obstacle) {
        if (source.json()) {
            context.terminal()
                    .data(Json.object()
                            .put("graph", obstacle.graph().value())
                            .put("task", obstacle.task())
                            .put("reason", obstacle.reason().code())
                            .put("message", obstacle.message()));
        } else {
            context.terminal().data(obstacle.toString());
        }
    }

    private void printSummary(int graphs, List<Obstacle> obstacles) {
        long stopping = countGraphs(obstacles.stream().filter(each -> each.reason() != Reason.CANNOT_TELL));
        long unknown = countGraphs(obstacles.stream()) - stopping;
        long passing = graphs - stopping - unknown;
        if (source.json()) {
            context.terminal()
                    .data(Json.object()
                            .put("checked", graphs)
                            .put("goOn", passing)
                            .put("stop", stopping)
                            .put("cannotTell", unknown));
        } else {
            context.terminal()
                    .say("Checked " + HumanFormat.count(graphs, "open graph") + ": " + passing + " would go on, "
                            + stopping + " would stop, and the check cannot tell for " + unknown);
        }
    }

    private static long countGraphs(Stream<Obstacle> obstacles) {
        return obstacles.map(Obstacle::graph).distinct().count();
    }
}
