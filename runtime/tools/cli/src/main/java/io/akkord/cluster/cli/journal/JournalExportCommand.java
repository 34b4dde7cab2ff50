package io.akkord.cluster.cli.journal;

import io.akkord.api.GraphId;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.JournalOptions;
import io.akkord.cluster.cli.command.StoredGraphArgument;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.HumanFormat;
import io.akkord.cluster.cli.output.Json;
import io.akkord.persistence.manage.GraphArchive;
import io.akkord.persistence.replay.GraphJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Writes a graph into one file. */
@Command(
        name = "export",
        description = {
            "Exports a graph to a file.",
            "The file contains the graph's events, stored results, uploaded program code and stream state, and is"
                    + " protected by checksums."
        })
final class JournalExportCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final JournalOptions options = new JournalOptions();

    @Mixin
    private final StoredGraphArgument graph = new StoredGraphArgument();

    @Parameters(
            index = "1",
            paramLabel = "FILE",
            description = "Names the file to write. An existing file is replaced.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private Path file;

    JournalExportCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        try (GraphJournal histories = options.open(graph.name())) {
            JournalOptions.persistenceId(histories, graph.name());
        }
        List<String> leftOut = new ArrayList<>();
        List<String> missingFiles = new ArrayList<>();
        GraphArchive archive = options.transfer(() -> options.journalOf(graph.name()), false)
                .take(new GraphId(graph.name()), file, leftOut::add, missingFiles::add);
        context.terminal()
                .say("Wrote " + HumanFormat.count(archive.events().size(), "event") + " and "
                        + HumanFormat.count(archive.results().size(), "stored result") + " of " + graph.name() + " to "
                        + file + ", digest "
                        + archive.digest());
        if (archive.files().size() > 0) {
            context.terminal()
                    .say("It also has " + HumanFormat.count(archive.files().size(), "file")
                            + " of sent code and stream state");
        }
        missingFiles.forEach(what -> context.terminal()
                .error("the graph cannot continue from this file alone, because " + what + " in "
                        + options.checkpoints(graph.name())));
        if (!leftOut.isEmpty()) {
            sayLeftOut(leftOut, archive.results().size());
        }
        lacking(graph.name()).ifPresent(context.terminal()::say);
        if (options.json()) {
            context.terminal()
                    .data(Json.object()
                            .put("graph", graph.name())
                            .put("file", file.toString())
                            .put("events", archive.events().size())
                            .put("results", archive.results().size())
                            .put("leftOut", leftOut.size())
                            .put("files", archive.files().size())
                            .put("missingFiles", missingFiles)
                            .put("lacks", lacking(graph.name()))
                            .put("bytes", file.toFile().length())
                            .put("digest", archive.digest()));
        }
        return missingFiles.isEmpty() ? ExitCode.OK : ExitCode.DAMAGED;
    }

    /** What the file of a graph lacks because it is a round of a stream. */
    static Optional<String> lacking(String graph) {
        return StandingGraphs.streamOf(graph)
                .map(stream -> "The file has only one round of stream " + stream
                        + ". To continue, the stream also needs its other rounds");
    }

    private void sayLeftOut(List<String> results, int taken) {
        context.terminal()
                .say("Left out: " + results.size() + " of " + (results.size() + taken) + " stored results, which "
                        + options.checkpoints(graph.name()) + " does not have intact. The first is the result of "
                        + results.getFirst()
                        + ". If they are elsewhere, specify the coordinator's --conf or --directory");
    }
}
