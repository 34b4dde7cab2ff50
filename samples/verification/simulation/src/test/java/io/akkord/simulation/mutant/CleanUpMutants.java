package io.akkord.simulation.mutant;

import io.akkord.core.graph.CallId;
import io.akkord.core.graph.growth.Decided;
import io.akkord.core.message.CallFailure;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.simulation.Mutant;
import io.akkord.simulation.cluster.Seams;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Bugs in choices, clean-ups and the retry of a graph. */
final class CleanUpMutants {
    private CleanUpMutants() {}

    static List<Mutant> all() {
        return List.of(
                JournalMutants.writes(
                        "wrong-winner",
                        "a race is written as won by its other task",
                        JournalMutants.each(CleanUpMutants::otherWinner)),
                JournalMutants.writes(
                        "unwritten-skip",
                        "the losers of a race are not written",
                        JournalMutants.without(GraphEvent.TasksSkipped.class)),
                new Mutant("hasty-clean-up", "a clean-up begins as soon as it is requested", Hasty::new),
                new Mutant("terminating-cancel", "a cancelled graph ends without its clean-ups", () -> new Seams() {
                    @Override
                    public boolean cleansUp() {
                        return false;
                    }
                }),
                new Mutant(
                        "told-once",
                        "a replay gets a time-out where an earlier try was told of its cancellation",
                        ToldOnce::new),
                JournalMutants.writes(
                        "unwritten-interruption",
                        "the call that tells a method of its cancellation is not written",
                        JournalMutants.without(GraphEvent.CallInterrupted.class)),
                new Mutant("new-tokens", "a graph that is resumed gives its effects new tokens", NewTokens::new),
                JournalMutants.writes(
                        "unwritten-revival",
                        "what a retry runs again is not written",
                        JournalMutants.without(GraphEvent.TasksRevived.class)));
    }

    private static GraphEvent otherWinner(GraphEvent event) {
        return event instanceof GraphEvent.ChoiceMade made && made.decision().input() == 1
                ? new GraphEvent.ChoiceMade(Decided.chosen(made.decision().vertex(), 0))
                : event;
    }

    private static final class Hasty extends Seams {
        private final Set<Integer> begun = new HashSet<>();

        @Override
        public List<GraphEvent> written(List<GraphEvent> events) {
            events.stream()
                    .filter(GraphEvent.ChoiceMade.class::isInstance)
                    .forEach(made ->
                            begun.add(((GraphEvent.ChoiceMade) made).decision().vertex()));
            Stream<GraphEvent> early = events.stream()
                    .filter(GraphEvent.CleanUpsRequested.class::isInstance)
                    .flatMapToInt(wanted -> Arrays.stream(((GraphEvent.CleanUpsRequested) wanted).tasks()))
                    .filter(vertex -> vertex < 0 && begun.add(vertex))
                    .mapToObj(vertex -> new GraphEvent.ChoiceMade(Decided.cleaningUp(vertex)));
            return Stream.concat(events.stream(), early).toList();
        }
    }

    private static final class ToldOnce extends Seams {
        private final Set<CallId> told = new HashSet<>();

        @Override
        public ToWorker taken(String workerId, ToWorker message) {
            return message instanceof ToWorker.Answer answer
                            && answer.failure().equals(Optional.of(CallFailure.INTERRUPTED))
                            && !told.add(answer.call())
                    ? ToWorker.Answer.of(answer.call(), CallFailure.CANCELLED)
                    : message;
        }
    }

    private static final class NewTokens extends Seams {
        private long resumptions;

        @Override
        public List<GraphEvent> written(List<GraphEvent> events) {
            resumptions += events.stream()
                    .filter(GraphEvent.GraphResumed.class::isInstance)
                    .count();
            return events;
        }

        @Override
        public ToWorker taken(String workerId, ToWorker message) {
            return message instanceof ToWorker.OpenGraph open
                    ? new ToWorker.OpenGraph(
                            open.yourNumber(),
                            open.ordering(),
                            open.weight(),
                            open.anew(),
                            open.life() + resumptions,
                            open.submittedMillis())
                    : message;
        }
    }
}
