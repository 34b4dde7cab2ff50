package io.akkord.cluster.cli.journal;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.JournalSource;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.persistence.replay.GraphJournal;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "list", description = "Lists the graphs in a journal with their states.")
final class JournalListCommand implements Callable<Integer> {

    private static final String ROW = "%-32s  %-10s  %8s  %9s  %9s  %7s  %5s%n";

    private final CommandContext context;

    @Mixin
    private final JournalSource source = new JournalSource();

    JournalListCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        List<GraphPast> all = source.use(
                context, () -> read(source.options().open()), access -> read(JournalSource.journalOf(access)));
        print(all);
        return ExitCode.of(all.stream().flatMap(past -> past.damage().stream()).toList());
    }

    private static List<GraphPast> read(GraphJournal opened) {
        try (GraphJournal journal = opened) {
            return GraphPast.all(journal);
        }
    }

    private void print(List<GraphPast> all) {
        Terminal terminal = context.terminal();
        if (source.json()) {
            all.forEach(past -> terminal.data(past.json()));
        } else if (all.isEmpty()) {
            terminal.say("The journal has no graphs.");
        } else {
            terminal.data(table(all));
        }
        all.forEach(past -> past.damage().ifPresent(damage -> terminal.error(damage.message())));
    }

    private static String table(List<GraphPast> all) {
        StringBuilder text = new StringBuilder(
                String.format(Locale.ROOT, ROW, "GRAPH", "STATE", "EVENTS", "RECORDED", "TASKS", "FAILED", "EPOCH"));
        for (GraphPast past : all) {
            text.append(String.format(
                    Locale.ROOT,
                    ROW,
                    past.status().id(),
                    past.status().state(),
                    past.events(),
                    past.status().recorded(),
                    past.status().tasks(),
                    past.status().failed(),
                    past.status().epoch()));
        }
        return text.toString().stripTrailing();
    }
}
