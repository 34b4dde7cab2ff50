package io.akkord.cluster.console;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.GraphArgument;
import io.akkord.cluster.cli.command.JournalSource;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.console.run.ClosedJournal;
import io.akkord.cluster.console.run.Follower;
import io.akkord.cluster.console.run.GraphSource;
import io.akkord.cluster.console.run.Run;
import io.akkord.cluster.console.run.RunningCluster;
import io.akkord.persistence.chain.Damage;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Reads one graph from wherever its journal is, and writes a file about it. Of a damaged history it takes what is intact. */
abstract class FileCommand implements Callable<Integer> {

    private static final Duration MEASUREMENTS_WITHIN = Duration.ofSeconds(10);

    private final CommandContext context;
    private final String ending;

    @Mixin
    private final JournalSource journal = new JournalSource();

    @Mixin
    private final GraphArgument graph = new GraphArgument();

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "Writes to this file, replacing an existing file. Default: a file named after the graph.")
    private @Nullable Path out;

    FileCommand(CommandContext context, String ending) {
        this.context = context;
        this.ending = ending;
    }

    abstract void write(Run run, Optional<Damage> damage, Writer file) throws IOException;

    /** What to do with the file. */
    abstract String next();

    @Override
    public Integer call() {
        String name = graph.id().value();
        Follower follower = journal.useFor(
                graph.id(),
                context,
                () -> read(new ClosedJournal(
                        journal.options().open(name),
                        journal.options().measurements(name),
                        () -> journal.options().checkpoints(name))),
                access -> read(RunningCluster.of(access.session())));
        return follower.look(run ->
                save(run, follower.damage(), out == null ? Path.of(graph.id().key() + ending) : out));
    }

    private Follower read(GraphSource opened) {
        try (GraphSource source = opened) {
            Follower follower = new Follower(source, graph.id(), Long.MAX_VALUE);
            follower.readOn();
            source.measured().all(MEASUREMENTS_WITHIN);
            return follower;
        }
    }

    private int save(Run run, Optional<Damage> damage, Path path) {
        Terminal terminal = context.terminal();
        try (Writer file =
                new BufferedWriter(new OutputStreamWriter(Files.newOutputStream(path), StandardCharsets.UTF_8))) {
            write(run, damage, file);
        } catch (IOException e) {
            terminal.error(path + " cannot be written (" + e + "); name another file with --out");
            return ExitCode.NO_RESOURCES;
        }
        terminal.data(journal.json() ? Json.object().put("file", path.toString()) : path);
        terminal.say("next: " + next());
        damage.ifPresent(found -> terminal.error(found.message()));
        return ExitCode.of(damage.stream().toList());
    }
}
