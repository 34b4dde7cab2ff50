package io.akkord.cluster.cli.journal;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.JournalOptions;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.core.space.RetentionPolicy;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Writes a journal anew without what nothing refers to. */
@Command(
        name = "compact",
        description = {
            "Rewrites the journal to reclaim disk space.",
            "Compaction removes graph ids without events, superseded snapshots, results of deleted graphs and"
                    + " superseded entries in the cluster's list of graphs. Compaction deletes no event of a graph."
        })
final class JournalCompactCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final JournalOptions options = new JournalOptions();

    @Option(names = "--dry-run", description = "Reports what would be removed, without changing the journal.")
    private boolean dryRun;

    JournalCompactCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        new HousekeepingReport(context.terminal(), options).run(RetentionPolicy.EVERYTHING, dryRun, options.json());
        return ExitCode.OK;
    }
}
