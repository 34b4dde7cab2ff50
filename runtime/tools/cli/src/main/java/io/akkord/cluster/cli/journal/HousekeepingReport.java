package io.akkord.cluster.cli.journal;

import io.akkord.cluster.cli.command.JournalOptions;
import io.akkord.cluster.cli.output.HumanFormat;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.core.space.RetentionPolicy;
import io.akkord.persistence.manage.Housekeeping;
import java.nio.file.Path;
import java.util.List;

/** Has what is not to be kept deleted, or only shows it, and says what it comes to. */
final class HousekeepingReport {

    private final Terminal terminal;
    private final List<Path> directories;
    private final Housekeeping housekeeping;

    HousekeepingReport(Terminal terminal, JournalOptions options) {
        this.terminal = terminal;
        this.directories = options.directories();
        this.housekeeping = options.housekeeping();
    }

    void run(RetentionPolicy policy, boolean dryRun, boolean json) {
        long before = bytes();
        long now = System.currentTimeMillis();
        Housekeeping.Plan plan = dryRun ? housekeeping.plan(policy, now) : housekeeping.carryOut(policy, now);
        long after = bytes();
        if (json) {
            terminal.data(Json.object()
                    .put("dryRun", dryRun)
                    .put("graphs", plan.graphs())
                    .put("kept", plan.kept())
                    .put("snapshotFiles", plan.snapshotFiles().size())
                    .put("checkpointFolders", plan.checkpointFolders().size())
                    .put("unknownFolders", plan.unknownFolders().size())
                    .put("bytesBefore", before)
                    .put("bytesAfter", after));
        } else {
            plan.graphs().forEach(terminal::data);
        }
        terminal.say((dryRun ? "Would delete " : "Deleted ")
                + HumanFormat.count(plan.graphs().size(), "graph") + ", "
                + HumanFormat.count(plan.snapshotFiles().size(), "snapshot") + " and "
                + HumanFormat.count(plan.checkpointFolders().size(), "directory", "directories")
                + " of stored results; " + HumanFormat.count(plan.kept(), "graph remains", "graphs remain") + "; "
                + (dryRun ? (before >> 10) + " KiB are in use" : (before >> 10) + " KiB became " + (after >> 10)));
        if (!plan.unknownFolders().isEmpty()) {
            terminal.say("Kept " + HumanFormat.count(plan.unknownFolders().size(), "directory", "directories")
                    + " of stored results that this journal does not know, such as "
                    + plan.unknownFolders().getFirst() + "; delete them by hand if no other cluster uses them");
        }
    }

    private long bytes() {
        return directories.stream().mapToLong(Housekeeping::bytes).sum();
    }
}
