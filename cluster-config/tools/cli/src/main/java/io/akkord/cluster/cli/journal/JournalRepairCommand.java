package io.akkord.cluster.cli.journal;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.JournalOptions;
import io.akkord.cluster.cli.command.StoredGraphConverter;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.persistence.manage.DatabaseRepair;
import io.akkord.persistence.manage.DiscardedEvents;
import io.akkord.persistence.manage.JournalRepair;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.verify.JournalCheck;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "repair",
        description = {
            "Keep the events of a damaged graph up to one that is intact, and give up those behind it.",
            "What is given up stays beside the journal: the old directory, or a table of the database."
        })
final class JournalRepairCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final JournalOptions options = new JournalOptions();

    @Parameters(
            paramLabel = "GRAPH",
            converter = StoredGraphConverter.class,
            description = "Id of the graph, catalogue, or coordination.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private String graph;

    @Option(names = "--keep", required = true, paramLabel = "SEQ", description = "Number of the last event to keep.")
    private long keep;

    @Option(names = "--dry-run", description = "Only say what would be given up.")
    private boolean dryRun;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    JournalRepairCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        if (keep < 0) {
            throw new ParameterException(
                    spec.commandLine(), "--keep is " + keep + "; give the number of an event, or 0 to keep none.");
        }
        DiscardedEvents givenUp = givenUp();
        if (dryRun) {
            context.terminal().say("This would give up " + givenUp);
            return ExitCode.OK;
        }
        String before = options.database()
                .map(database -> repair(database, givenUp.persistenceId()))
                .orElseGet(() -> repairDirectory(givenUp.persistenceId()));
        context.terminal()
                .say("Kept events 1 to " + keep + " of " + givenUp.persistenceId() + ", and gave up " + givenUp + ". "
                        + (options.database().isPresent() ? "They are in the table " : "The journal as it was is in ")
                        + before);
        if (options.json()) {
            context.terminal()
                    .data(Json.object()
                            .put("id", givenUp.persistenceId())
                            .put("kept", keep)
                            .put("events", givenUp.events())
                            .put("completions", givenUp.completions())
                            .put("before", before));
        }
        return ExitCode.OK;
    }

    private String repairDirectory(String id) {
        return new JournalRepair(options.journalOf(graph), options.snapshotDirectory(graph))
                .keep(id, JournalCheck.schemaOf(id), keep)
                .toString();
    }

    private String repair(PostgresAccess database, String id) {
        DatabaseRepair.keep(database, id, JournalCheck.schemaOf(id), keep);
        return database.schema() + ".given_up_events";
    }

    private DiscardedEvents givenUp() {
        try (GraphJournal journal = options.open(graph)) {
            return DiscardedEvents.of(journal, JournalOptions.persistenceId(journal, graph), keep);
        }
    }
}
