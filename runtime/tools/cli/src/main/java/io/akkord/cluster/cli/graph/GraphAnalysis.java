package io.akkord.cluster.cli.graph;

import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.JournalOptions;
import io.akkord.cluster.cli.command.JournalSource;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.core.explain.EventSink;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.schema.GraphEventSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Has the events of a graph analysed, in this process, and prints what comes of it.
 *
 * @param analysis makes a new one
 * @param view gives what is printed
 */
record GraphAnalysis<S extends EventSink>(GraphId graph, Supplier<S> analysis, Function<S, Object> view) {

    /** From wherever the journal is; the exit code. */
    int run(JournalSource source, CommandContext context) {
        if (graph.isTransient()) {
            throw new GraphNotFoundException(
                    "graph " + graph + " has durability none: without a journal nothing can be explained");
        }
        return source.useFor(
                graph,
                context,
                () -> run(source.options().open(graph.value()), context.terminal()),
                access -> run(JournalSource.journalOf(access), context.terminal()));
    }

    /** Of a damaged history, what is intact is analysed. The journal is closed. */
    int run(GraphJournal opened, Terminal terminal) {
        try (GraphJournal journal = opened) {
            String id = JournalOptions.persistenceId(journal, graph.value());
            if (!JournalOptions.isGraph(id)) {
                throw new GraphNotFoundException(graph + " is not a graph; \"akkord journal list\" shows the graphs");
            }
            List<Damage> damages = new ArrayList<>();
            journal.readAgainIfChanged(id, () -> analyse(journal, id, terminal).ifPresent(damages::add));
            damages.forEach(damage -> terminal.error(damage.message()));
            return ExitCode.of(damages);
        }
    }

    private Optional<Damage> analyse(GraphJournal journal, String id, Terminal terminal) {
        AtomicReference<S> sink = new AtomicReference<>(analysis.get());
        AtomicBoolean isThere = new AtomicBoolean();
        Optional<Damage> damage = journal.forEach(id, GraphEventSchema.INSTANCE, stored -> {
            isThere.set(true);
            switch (stored.event()) {
                case GraphEvent.GraphPruned _ -> isThere.set(false);
                // A crash may have left the events of the previous run.
                case GraphEvent.RunBegan _ -> sink.set(analysis.get());
                case GraphEvent.ResultsCarried _,
                        GraphEvent.GraphRestated _,
                        GraphEvent.RunRequested _,
                        GraphEvent.RunInherited _,
                        GraphEvent.OfEpoch _,
                        GraphEvent.OfSubmission _,
                        GraphEvent.OfAttempt _,
                        GraphEvent.OfIntervention _,
                        GraphEvent.OfResult _,
                        GraphEvent.OfWorker _,
                        GraphEvent.OfCall _,
                        GraphEvent.OfChoice _,
                        GraphEvent.OfWait _,
                        GraphEvent.OfCode _,
                        GraphEvent.OfControl _,
                        GraphEvent.OfEnd _,
                        GraphEvent.OfSchedule _ -> {}
            }
            Objects.requireNonNull(sink.get()).accept(stored.number(), stored.wallMillis(), stored.event());
        });
        if (isThere.get()) {
            terminal.data(view.apply(Objects.requireNonNull(sink.get())));
        } else if (damage.isEmpty()) {
            throw new GraphNotFoundException("the journal has no events of graph " + graph
                    + ": it was deleted, or never submitted; \"akkord journal list\" shows the graphs");
        }
        return damage;
    }
}
