package io.akkord.actors.supervisor;

import akka.actor.typed.ActorSystem;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.persistence.chain.KnownEnds;
import io.akkord.persistence.postgres.PostgresDatabase;
import io.akkord.persistence.store.GraphHistories;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** After a new timeline, starts the supervisors of the graphs that lack events which this node has seen, so that they record the loss. */
final class LossSurvey {

    private static final Duration AGAIN = Duration.ofSeconds(1);

    private final ActorSystem<?> system;
    private final PostgresDatabase database;
    private final KnownEnds ends;

    private LossSurvey(ActorSystem<?> system, KnownEnds ends) {
        this.system = system;
        this.database = PostgresDatabase.of(system);
        this.ends = ends;
    }

    /** Watches the timeline of a coordinator's database for as long as its actor system lives. */
    static void start(ActorSystem<?> system, KnownEnds ends) {
        LossSurvey survey = new LossSurvey(system, ends);
        survey.database.timeline().subscribe(() -> survey.next(new ArrayDeque<>(ends.histories())));
        survey.database.watchTimeline(system);
    }

    /** One question at a time leaves the pool to the graphs. The latest histories come first, because they are the likeliest to have lost. */
    private void next(Deque<String> histories) {
        String history = histories.peekLast();
        if (history == null) {
            return;
        }
        long known = ends.numberOf(history);
        database.storedEnd(history)
                .whenCompleteAsync(
                        (stored, outage) -> {
                            if (outage != null) {
                                system.scheduler()
                                        .scheduleOnce(AGAIN, () -> next(histories), system.executionContext());
                                return;
                            }
                            if (stored > 0 && stored < known) {
                                // A supervisor of the former timeline may still be stopping, and would drop the
                                // command.
                                system.scheduler().scheduleOnce(AGAIN, () -> wake(history), system.executionContext());
                                wake(history);
                            }
                            histories.removeLast();
                            next(histories);
                        },
                        system.executionContext());
    }

    private void wake(String history) {
        Supervisors.get(system)
                .tell(
                        GraphHistories.graphOf(history).value(),
                        new GraphCommand.WakeGraph(ActorRecipient.of(system.ignoreRef())));
    }
}
