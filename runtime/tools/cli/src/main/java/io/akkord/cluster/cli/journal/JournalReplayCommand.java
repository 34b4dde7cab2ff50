package io.akkord.cluster.cli.journal;

import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphStatus;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.JournalOptions;
import io.akkord.cluster.cli.command.StoredGraphArgument;
import io.akkord.cluster.cli.graph.StatusView;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.replay.History;
import io.akkord.persistence.replay.PastMoment;
import io.akkord.persistence.replay.ReplayProof;
import io.akkord.persistence.replay.StoredEvent;
import io.akkord.persistence.store.StoredSnapshot;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The state of a graph at any of its events, with the proof that snapshots change nothing: the state is made from the
 * beginning, and again from a snapshot in the middle and from each stored one, and must be the same bytes.
 */
@Command(
        name = "replay",
        description = {
            "Shows the state of a graph at any point in its history.",
            "The command computes the state from all events, and again from each snapshot and the events after it. It"
                    + " reports an error if a snapshot leads to a different state than the full history."
        })
final class JournalReplayCommand implements Callable<Integer> {

    private static final ReplayProof<GraphState, GraphEvent> PROOF =
            new ReplayProof<>(GraphState::new, GraphState::apply, GraphState::toSnapshot, GraphState::fromSnapshot);

    private final CommandContext context;

    @Mixin
    private final JournalOptions options = new JournalOptions();

    @Mixin
    private final StoredGraphArgument graph = new StoredGraphArgument();

    @Option(
            names = "--at",
            paramLabel = "SEQ|TIME",
            description = "Selects the point in the history: an event number, an instant such as 2026-11-21T14:00:00Z,"
                    + " or the word last. An instant refers to the clock of the coordinator that wrote the events."
                    + " Default: ${DEFAULT-VALUE}.")
    private String at = "last";

    JournalReplayCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        try (GraphJournal journal = options.open(graph.name())) {
            String id = JournalOptions.persistenceId(journal, graph.name());
            if (!JournalOptions.isGraph(id)) {
                throw new GraphNotFoundException(
                        graph.name() + " is not a graph; \"akkord journal list\" shows the graphs");
            }
            return replay(id, journal.history(id));
        }
    }

    private int replay(String id, History<GraphEvent> history) throws IOException {
        int end = moment(history.events());
        List<StoredEvent<GraphEvent>> events = history.events().subList(0, end);
        List<ReplayProof.Outcome> outcomes = prove(id, events);
        GraphStatus status = GraphPast.offline(PROOF.stateAfter(events, end), new GraphId(JournalOptions.graphOf(id)));
        boolean equal = outcomes.stream().allMatch(ReplayProof.Outcome::holds);
        print(status, events, outcomes, equal);
        history.damage().ifPresent(damage -> context.terminal().error(damage.message()));
        return equal ? ExitCode.of(history.damage().stream().toList()) : ExitCode.DAMAGED;
    }

    private int moment(List<StoredEvent<GraphEvent>> events) {
        try {
            return PastMoment.parse(at).eventsBefore(events);
        } catch (IllegalArgumentException e) {
            throw new GraphNotFoundException(
                    "graph " + graph.name() + " cannot be shown at " + at + ": " + e.getMessage());
        }
    }

    private List<ReplayProof.Outcome> prove(String id, List<StoredEvent<GraphEvent>> events) throws IOException {
        List<ReplayProof.Outcome> outcomes = new ArrayList<>();
        outcomes.add(PROOF.withOwnSnapshot(events, Math.max(PastMoment.least(events), events.size() / 2)));
        for (StoredSnapshot snapshot : options.snapshots(JournalOptions.graphOf(id))) {
            if (snapshot.last().number() <= last(events)) {
                outcomes.add(PROOF.withStoredSnapshot(events, snapshot));
            }
        }
        return outcomes;
    }

    private static long last(List<StoredEvent<GraphEvent>> events) {
        return events.isEmpty() ? 0 : events.getLast().number();
    }

    private void print(
            GraphStatus status,
            List<StoredEvent<GraphEvent>> events,
            List<ReplayProof.Outcome> outcomes,
            boolean equal) {
        Terminal terminal = context.terminal();
        long end = last(events);
        long millis = end == 0 ? 0 : events.getLast().wallMillis();
        if (options.json()) {
            terminal.data(StatusView.counts(status)
                    .put("at", end)
                    .put("storedMillis", millis)
                    .put("message", status.message())
                    .put("replayEqual", equal)
                    .put(
                            "snapshotsAt",
                            outcomes.stream()
                                    .map(ReplayProof.Outcome::snapshotAt)
                                    .toList()));
        } else {
            terminal.data(StatusView.text(status));
            terminal.data("after event    " + end + (end == 0 ? "" : ", stored " + Instant.ofEpochMilli(millis)));
            terminal.data("replay         " + (equal ? "equal" : "DIFFERENT")
                    + " from the beginning and from snapshots at "
                    + outcomes.stream().map(ReplayProof.Outcome::snapshotAt).toList());
        }
        for (ReplayProof.Outcome outcome : outcomes) {
            outcome.difference()
                    .ifPresent(difference -> terminal.error("from the snapshot at " + outcome.snapshotAt() + ": "
                            + difference + ". Delete the snapshots: the state can be rebuilt from the journal alone"));
        }
    }
}
