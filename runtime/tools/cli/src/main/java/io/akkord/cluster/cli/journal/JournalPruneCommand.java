package io.akkord.cluster.cli.journal;

import io.akkord.actors.client.ClusterAdmin;
import io.akkord.api.GraphId;
import io.akkord.api.GraphRejectedException;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.DurationConverter;
import io.akkord.cluster.cli.command.JournalSource;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.HumanFormat;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.core.space.RetentionPolicy;
import io.akkord.persistence.manage.GraphCensus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Deletes graphs that have ended. */
@Command(
        name = "prune",
        description = {
            "Deletes finished graphs from the journal.",
            "Pruning a graph also deletes its results, its snapshots and the record of its last commit, so preview the"
                    + " selection with --dry-run.",
            "Unfinished and damaged graphs are kept. The names of deleted graphs stay reserved for the"
                    + " period in akkord.journal.keep-named-for."
        })
final class JournalPruneCommand implements Callable<Integer> {

    private final CommandContext context;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Mixin
    private final JournalSource source = new JournalSource();

    @Option(
            names = "--older-than",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Deletes graphs that finished more than this time ago, such as 7d or 12h.")
    private @Nullable Duration olderThan;

    @Option(names = "--keep", paramLabel = "N", description = "Deletes all finished graphs except the N most recent.")
    private @Nullable Integer keep;

    @Option(
            names = "--free-names",
            description =
                    "Also releases the names of the deleted graphs, so that new graphs can run under these names.")
    private boolean freeNames;

    @Option(names = "--dry-run", description = "Lists the graphs that would be deleted, without deleting them.")
    private boolean dryRun;

    JournalPruneCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        if (olderThan == null && keep == null) {
            throw new ParameterException(
                    spec.commandLine(), "Specify which graphs to delete: --older-than TIME, --keep N, or both.");
        }
        if (keep != null && keep < 0) {
            throw new ParameterException(spec.commandLine(), "--keep is " + keep + "; give 0 graphs or more.");
        }
        RetentionPolicy policy = new RetentionPolicy(
                keep == null ? Integer.MAX_VALUE : keep,
                olderThan == null ? Long.MAX_VALUE : olderThan.toMillis(),
                freeNames ? 0 : Long.MAX_VALUE);
        return source.use(context, () -> pruneClosed(policy), access -> pruneRunning(policy, access));
    }

    private int pruneClosed(RetentionPolicy policy) {
        new HousekeepingReport(context.terminal(), source.options()).run(policy, dryRun, source.json());
        return ExitCode.OK;
    }

    /** The oldest first; those that the coordinator refuses stay, and the others go. */
    private int pruneRunning(RetentionPolicy policy, ClusterAccess access) {
        Terminal terminal = context.terminal();
        GraphCensus census = GraphCensus.of(JournalSource.journalOf(access));
        List<String> expired = census.expired(policy, System.currentTimeMillis());
        ClusterAdmin admin = access.admin();
        List<String> gone =
                expired.stream().filter(graph -> dryRun || prune(admin, graph)).toList();
        int kept = census.graphs().size() - gone.size();
        if (source.json()) {
            terminal.data(
                    Json.object().put("dryRun", dryRun).put("graphs", gone).put("kept", kept));
        } else {
            gone.forEach(terminal::data);
        }
        terminal.say((dryRun ? "Would delete " : "Deleted ") + HumanFormat.count(gone.size(), "graph") + "; "
                + HumanFormat.count(kept, "graph remains", "graphs remain"));
        return gone.size() == expired.size() ? ExitCode.OK : ExitCode.FAILED;
    }

    private boolean prune(ClusterAdmin admin, String graph) {
        try {
            admin.prune(new GraphId(graph), !freeNames);
            return true;
        } catch (GraphRejectedException stays) {
            context.terminal().error(String.valueOf(stays.getMessage()));
            return false;
        }
    }
}
