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
            "Truncates the damaged history of a graph.",
            "The command keeps the events up to an intact event that you choose, and discards all later" + " events.",
            "The discarded events remain available in a copy of the old journal directory, or in a"
                    + " separate database table."
        })
final class JournalRepairCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final JournalOptions options = new JournalOptions();

    @Parameters(
            paramLabel = "GRAPH",
            converter = StoredGraphConverter.class,
            description = "Selects the history to repair: a graph id, or one of the internal histories \"catalogue\""
                    + " and \"coordination\".")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private String graph;

    @Option(
            names = "--keep",
            required = true,
            paramLabel = "SEQ",
            description = "Sets the number of the last event to keep. With 0, the entire history is discarded.")
    private long keep;

    @Option(names = "--dry-run", description = "Reports which events would be discarded, without changing the journal.")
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
            context.terminal().say("This would discard " + givenUp);
            return ExitCode.OK;
        }
        String before = options.database()
                .map(database -> repair(database, givenUp.persistenceId()))
                .orElseGet(() -> repairDirectory(givenUp.persistenceId()));
        context.terminal()
                .say("Kept events 1 to " + keep + " of " + givenUp.persistenceId() + ", and discarded " + givenUp + ". "
                        + (options.database().isPresent() ? "They are in the table " : "The original journal is in ")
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
