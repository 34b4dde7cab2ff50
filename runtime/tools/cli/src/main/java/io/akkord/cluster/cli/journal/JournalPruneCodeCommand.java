package io.akkord.cluster.cli.journal;

import io.akkord.api.AkkordException;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.DurationConverter;
import io.akkord.cluster.cli.command.JournalOptions;
import io.akkord.cluster.cli.command.JournalSource;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.HumanFormat;
import io.akkord.cluster.cli.output.Json;
import io.akkord.persistence.manage.UnusedCode;
import io.akkord.persistence.replay.GraphJournal;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Deletes uploaded code that is no longer used. */
@Command(
        name = "prune-code",
        description = {
            "Deletes uploaded code that no graph uses.",
            "One run marks the unused files, and a later one deletes those that have stayed unused. The cluster may"
                    + " keep running."
        })
final class JournalPruneCodeCommand implements Callable<Integer> {

    /** A program trusts for ten seconds that its files are stored, and may then have to repeat its submission. */
    private static final Duration SHORTEST = Duration.ofMinutes(1);

    private final CommandContext context;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Mixin
    private final JournalSource source = new JournalSource();

    @Option(
            names = "--unused-for",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Deletes files that were marked at least this long ago. Default: 7d.")
    private Duration unusedFor = Duration.ofDays(7);

    @Option(names = "--dry-run", description = "Lists the files that would be deleted, and changes nothing.")
    private boolean dryRun;

    JournalPruneCodeCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        if (unusedFor.compareTo(SHORTEST) < 0) {
            throw new ParameterException(spec.commandLine(), "--unused-for must be at least 1m.");
        }
        JournalOptions options = source.options();
        UnusedCode.Outcome outcome = source.use(context, () -> prune(options::open), access -> {
            if (!options.namesJournal()) {
                throw new ParameterException(
                        spec.commandLine(), "Add --conf or --directory, which say where the coordinator stores code.");
            }
            return prune(() -> JournalSource.journalOf(access));
        });
        if (source.json()) {
            context.terminal()
                    .data(Json.object()
                            .put("dryRun", dryRun)
                            .put("deleted", outcome.deleted())
                            .put("marked", outcome.marked())
                            .put("used", outcome.used()));
        } else {
            outcome.deleted().forEach(context.terminal()::data);
        }
        context.terminal()
                .say((dryRun ? "Would delete " : "Deleted ")
                        + HumanFormat.count(outcome.deleted().size(), "file") + "; unused for a shorter time: "
                        + outcome.marked().size() + "; in use: " + outcome.used());
        return ExitCode.OK;
    }

    private UnusedCode.Outcome prune(Supplier<GraphJournal> journal) {
        JournalOptions options = source.options();
        try {
            return new UnusedCode(options.checkpoints(""), options.database())
                    .prune(journal, unusedFor, System.currentTimeMillis(), dryRun);
        } catch (IOException e) {
            throw new AkkordException("code cannot be pruned: " + e.getMessage(), e);
        }
    }
}
