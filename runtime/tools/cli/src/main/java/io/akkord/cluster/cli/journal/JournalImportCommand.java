package io.akkord.cluster.cli.journal;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.JournalOptions;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.HumanFormat;
import io.akkord.cluster.cli.output.Json;
import io.akkord.persistence.manage.GraphArchive;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Puts an exported graph into a journal. */
@Command(
        name = "import",
        description = {
            "Imports an exported graph into a journal.",
            "An unfinished graph resumes when the journal's coordinator starts.",
            "The command rejects a damaged file, and a graph whose id already belongs to a different" + " graph."
        })
final class JournalImportCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final JournalOptions options = new JournalOptions();

    @Parameters(paramLabel = "FILE", description = "Names a file that \"akkord journal export\" wrote.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private Path file;

    JournalImportCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        GraphArchive archive = GraphArchive.read(file);
        options.makeJournalIfMissing();
        String journal = options.place();
        String graph = JournalOptions.graphOf(archive.persistenceId());
        boolean put = options.transfer(options::journal, true).put(archive, System.currentTimeMillis());
        context.terminal()
                .say(
                        put
                                ? "Graph " + graph + " is now in " + journal + ", with "
                                        + HumanFormat.count(archive.events().size(), "event")
                                : "Graph " + graph + " is in " + journal + " already, with identical events");
        JournalExportCommand.lacking(graph).ifPresent(context.terminal()::say);
        if (options.json()) {
            context.terminal()
                    .data(Json.object()
                            .put("graph", graph)
                            .put("imported", put)
                            .put("lacks", JournalExportCommand.lacking(graph))
                            .put("events", archive.events().size())
                            .put("results", archive.results().size())
                            .put("digest", archive.digest()));
        }
        return ExitCode.OK;
    }
}
