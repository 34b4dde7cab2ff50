package io.akkord.cluster.cli.journal;

import io.akkord.cluster.cli.command.ClusterOptions;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.JournalSource;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.HumanFormat;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.manage.Backup;
import io.akkord.persistence.verify.Finding;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "backup",
        description = {
            "Backs up a running cluster.",
            "The command copies the journal, the stored results, the code that programs have sent and"
                    + " the state of streams into a new directory.",
            "Use \"akkord journal restore\" to restore the backup."
        })
final class JournalBackupCommand implements Callable<Integer> {

    /** Outlasts a failover of the database or a restart of a node. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final CommandContext context;

    @Mixin
    private final ClusterOptions cluster = new ClusterOptions();

    @Parameters(
            paramLabel = "DIR",
            description = "Names the backup directory to create on this machine. The directory must not exist yet.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private Path directory;

    @Option(
            names = "--journal-only",
            description = "Omits the stored results, for example because they are in a bucket that you retain"
                    + " separately. The backup still includes streams and the code that programs have sent.")
    private boolean journalOnly;

    JournalBackupCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        try (ClusterAccess access = cluster.connect(context)) {
            Optional<Backup.ResultSource> results = journalOnly
                    ? Optional.empty()
                    : Optional.of((graph, task, reader) -> access.admin().storedResult(graph, task, reader::read));
            Backup.Report report = Backup.take(
                    () -> JournalSource.journalOf(access),
                    results,
                    new ClusterBackupSource(access.session(), access.admin()),
                    directory,
                    PATIENCE);
            if (cluster.json()) {
                context.terminal().data(json(report));
            }
            say(report, context.terminal());
            sayMissingCode(report.missingCode());
            return report.missing().isEmpty()
                            && report.unread().isEmpty()
                            && report.missingCode().isEmpty()
                            && report.brokenStreams().isEmpty()
                    ? ExitCode.of(report.damaged())
                    : ExitCode.DAMAGED;
        }
    }

    private Json json(Backup.Report report) {
        return Json.object()
                .put("directory", directory.toString())
                .put("graphs", report.graphs())
                .put("unfinished", report.unfinished())
                .put("events", report.events())
                .put("results", copied(report))
                .put("programs", report.programs())
                .put("missingCode", report.missingCode())
                .put("stateBytes", report.stateBytes())
                .put("brokenStreams", report.brokenStreams().keySet())
                .put("missing", report.missing())
                .put("unread", report.unread().keySet())
                .put("unaligned", report.unaligned())
                .put(
                        "damaged",
                        report.damaged().stream().map(Damage::persistenceId).toList());
    }

    private long copied(Backup.Report report) {
        return journalOnly ? 0 : report.results() - report.missing().size();
    }

    private void say(Backup.Report report, Terminal terminal) {
        terminal.say("Copied " + HumanFormat.count(report.graphs(), "graph") + " (" + report.unfinished()
                + " unfinished), " + HumanFormat.count(report.events(), "event") + " and "
                + HumanFormat.count(copied(report), "stored result") + " to " + directory);
        terminal.say("The backup has the sent code of " + HumanFormat.count(report.programs(), "program") + ", and "
                + HumanFormat.bytes(report.stateBytes()) + " of stream state");
        if (journalOnly) {
            terminal.say("A restore also needs akkord.storage.checkpoints, with "
                    + HumanFormat.count(report.results(), "stored result")
                    + ". For results that a PostgreSQL journal holds, take a backup without --journal-only");
        }
        report.brokenStreams()
                .forEach(
                        (stream, flaw) -> terminal.error("stream " + stream + " is incomplete in the backup: " + flaw));
        report.damaged().forEach(damage -> terminal.error("left out of the backup: " + damage.message()));
        report.unread().forEach((id, why) -> terminal.error(id + " could not be copied: " + why));
        if (!report.unaligned().isEmpty()) {
            terminal.say("warning: " + new Finding.Unaligned(report.unaligned()).message());
        }
        if (!report.missing().isEmpty()) {
            terminal.error(HumanFormat.count(report.missing().size(), "stored result is", "stored results are")
                    + " left out because the coordinator has no intact copy, starting with the result of "
                    + report.missing().getFirst() + "; check that all nodes share akkord.storage.checkpoints");
        }
    }

    private void sayMissingCode(List<String> graphs) {
        if (!graphs.isEmpty()) {
            context.terminal()
                    .error(
                            "the backup lacks the sent code of " + HumanFormat.count(graphs.size(), "graph")
                                    + ", the first being "
                                    + graphs.getFirst()
                                    + ". The coordinator does not have it intact; run the program again, which sends it, or delete these graphs");
        }
    }
}
