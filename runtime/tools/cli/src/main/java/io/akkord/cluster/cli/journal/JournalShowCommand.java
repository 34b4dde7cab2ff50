package io.akkord.cluster.cli.journal;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.JournalOptions;
import io.akkord.cluster.cli.command.JournalSource;
import io.akkord.cluster.cli.command.StoredGraphArgument;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.replay.EventRenderer;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.schema.EventSchema;
import io.akkord.persistence.verify.JournalCheck;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "show", description = "Prints the events of a graph, one per line.")
final class JournalShowCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final JournalSource source = new JournalSource();

    @Mixin
    private final StoredGraphArgument graph = new StoredGraphArgument();

    @Option(
            names = "--full",
            description = "With --json, prints the contents of each event's arrays instead of only their lengths.")
    private boolean full;

    JournalShowCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        return source.use(
                context,
                () -> show(source.options().open(graph.name())),
                access -> show(JournalSource.journalOf(access)));
    }

    private int show(GraphJournal opened) {
        try (GraphJournal journal = opened) {
            String id = JournalOptions.persistenceId(journal, graph.name());
            Optional<Damage> damage = print(journal, id, JournalCheck.schemaOf(id));
            damage.ifPresent(found -> context.terminal().error(found.message()));
            return ExitCode.of(damage.stream().toList());
        }
    }

    private <E> Optional<Damage> print(GraphJournal journal, String id, EventSchema<E> schema) {
        EventRenderer<E> renderer = new EventRenderer<>(schema);
        return journal.forEach(
                id,
                schema,
                stored -> context.terminal().data(source.json() ? renderer.json(stored, full) : renderer.line(stored)));
    }
}
