package io.akkord.cluster.cli.journal;

import io.akkord.api.GraphNotFoundException;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.JournalOptions;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.HumanFormat;
import io.akkord.cluster.cli.output.Json;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.persistence.verify.Finding;
import io.akkord.persistence.verify.JournalCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Verifies a backup and puts it where a coordinator's settings say. */
@Command(
        name = "restore",
        description = {
            "Restores a backup into an empty journal.",
            "Select the journal with --directory, or with --conf for a database. Stop all nodes before you restore a"
                    + " backup.",
            "The backup's stored results, program code and stream state are copied to akkord.storage.checkpoints."
        })
final class JournalRestoreCommand implements Callable<Integer> {

    private static final int SHOWN = 20;

    private final CommandContext context;

    @Mixin
    private final JournalOptions options = new JournalOptions();

    @Parameters(
            paramLabel = "BACKUP",
            description = "Names the directory that \"akkord journal backup\" wrote. The backup is not modified.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private Path backup;

    @Option(
            names = "--allow-incomplete",
            description = "Restores a backup even if it lacks results, code or state, such as a backup created with"
                    + " --journal-only.")
    private boolean allowIncomplete;

    JournalRestoreCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        Path journal = backup.resolve("journal");
        if (!Files.isDirectory(journal)) {
            throw new GraphNotFoundException("there is no backup in " + backup.toAbsolutePath()
                    + "; name a directory that \"akkord journal backup\" wrote");
        }
        StoreLocation store = StoreLocation.of(backup.resolve("checkpoints"));
        List<Finding> damaged = damageIn(journal, store);
        damaged.stream().limit(SHOWN).map(FindingView::line).forEach(context.terminal()::say);
        if (!damaged.isEmpty() && !allowIncomplete) {
            context.terminal()
                    .error("nothing was restored, because the backup is incomplete (" + damaged.size()
                            + " damaged); use another backup, or restore the rest with --allow-incomplete");
            return ExitCode.DAMAGED;
        }
        long graphs = options.restore().from(journal, store);
        context.terminal()
                .say("Restored " + HumanFormat.count(graphs, "graph") + " to " + options.place()
                        + ", and their files to " + options.checkpoints(""));
        if (options.json()) {
            context.terminal()
                    .data(Json.object()
                            .put("journal", options.place())
                            .put("graphs", graphs)
                            .put("damaged", damaged.size()));
        }
        return ExitCode.OK;
    }

    private List<Finding> damageIn(Path journal, StoreLocation store) {
        List<Finding> damaged = new ArrayList<>();
        JournalCheck.run(
                journal, backup.resolve("snapshots"), JournalVerifyCommand.storeCheck(store), id -> true, finding -> {
                    if (finding.verdict() == Finding.Verdict.DAMAGED) {
                        damaged.add(finding);
                    } else if (finding.verdict() == Finding.Verdict.WARNING) {
                        context.terminal().say(FindingView.line(finding));
                    }
                });
        return damaged;
    }
}
