package io.akkord.stream.internal.round;

import io.akkord.api.Graph;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Operation1;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Sharing;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.internal.RuntimeSession;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.api.internal.stream.PauseFence;
import io.akkord.stream.value.StreamException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The graphs of a stream. Whoever submits the next number has the stream, be it the last task of a round or a program.
 *
 * @param isInTask whether the caller runs on a worker, and so must not wait for other tasks
 */
public record Series(Session session, String stream, boolean isInTask) {

    /** How long a pause waits for a write that is under way, and a deletion for a worker. */
    static final Duration PATIENCE = Duration.ofSeconds(5);

    /** Deleting a round that was cancelled with tasks under way waits until they have ended, so that is left to a later round. */
    private static final int GRACE_ROUNDS = 3;

    public static Series of(Session session, String stream) {
        return new Series(session, stream, false);
    }

    public static Series inTask(String stream) {
        return new Series(RuntimeSession.of(Session.current()).unrecorded(), stream, true);
    }

    public static GraphId id(String stream, long number) {
        return new GraphId(StandingGraphs.ofStream(stream) + String.format(Locale.ROOT, "%010d", number));
    }

    long numberOf(GraphStatus round) {
        return Long.parseLong(
                round.id().value().substring(StandingGraphs.ofStream(stream).length()));
    }

    /** The rounds that are kept, the oldest first. */
    public List<GraphStatus> rounds() {
        return StandingGraphs.rounds(session, stream);
    }

    public long lastCompleted(List<GraphStatus> rounds) {
        return rounds.stream()
                .filter(round -> round.state() == GraphStatus.State.COMPLETED)
                .mapToLong(this::numberOf)
                .max()
                .orElse(0);
    }

    public long next(List<GraphStatus> rounds) {
        return rounds.stream().mapToLong(this::numberOf).max().orElse(0) + 1;
    }

    /** Asks a question about the rounds, and asks again if one was deleted because the stream has moved on. */
    public <T> T look(Function<List<GraphStatus>, T> question) {
        for (List<GraphStatus> rounds = rounds(); ; ) {
            try {
                return question.apply(rounds);
            } catch (GraphNotFoundException gone) {
                List<GraphStatus> before = rounds;
                rounds = rounds();
                if (rounds.equals(before)) {
                    throw gone;
                }
            }
        }
    }

    /**
     * The rounds from the last completed one on. It stops before an open round that has no workers, because reading a result would
     * resume what an ended program has left behind.
     */
    public List<RecordedRound> recent(List<GraphStatus> rounds) {
        long base = lastCompleted(rounds);
        return rounds.stream()
                .filter(round -> numberOf(round) >= base)
                .takeWhile(round -> round.state().isFinal() || round.workers() > 0)
                .map(round -> RecordedRound.of(session, round))
                .toList();
    }

    /** @param needsSuccessor whether the last completed round has submitted another one */
    public void requireNoGap(List<GraphStatus> rounds, boolean needsSuccessor) {
        long base = lastCompleted(rounds);
        long later = rounds.stream().filter(round -> numberOf(round) > base).count();
        if (later < next(rounds) - 1 - base || (later == 0 && needsSuccessor)) {
            throw lostGraph();
        }
    }

    /** The batches of a deleted round would be planned anew, under numbers that the sinks have seen. */
    public GraphNotFoundException lostGraph() {
        return new GraphNotFoundException("a graph of stream " + stream
                + " was deleted, which held the stream's latest offsets; rewind the stream, or delete it");
    }

    /**
     * Waits for the end of a round, but for an idle one only as long as an active one lasts.
     *
     * @return whether the round has ended and has only led to the next one
     */
    public boolean await(GraphStatus round) {
        RecordedRound recorded = RecordedRound.of(session, round);
        Set<String> keys = recorded.tasks().keySet();
        if (keys.contains(RoundKeys.WAKE)
                && !RuntimeSession.of(session)
                        .await(recorded.handle().result(RoundKeys.WAKE), Duration.ofMillis(Cadence.ROUND_MILLIS))) {
            return false;
        }
        recorded.handle().await();
        return keys.contains(RoundKeys.WAKE) || keys.contains(RoundKeys.PREPARED);
    }

    /** Waits for a round, which may have completed so long ago that it is deleted. */
    public void awaitRecorded(GraphId round) {
        try {
            session.attach(round).await();
        } catch (GraphNotFoundException gone) {
            if (rounds().isEmpty()) {
                throw gone;
            }
        }
    }

    /** No round runs when it returns. It also takes the next number with a graph that does nothing, because a last task may be under way. */
    public void pause() {
        look(this::awaitWrites);
        boolean isFenced = false;
        for (List<GraphStatus> rounds = rounds(); ; rounds = rounds()) {
            if (cancelOpen(rounds, "the stream is paused")) {
                continue;
            }
            if (isFenced || next(rounds) == lastCompleted(rounds) + 1) {
                return;
            }
            isFenced = claim(next(rounds), PauseFence.graph());
        }
    }

    /** Lets the sinks accept what has been computed, so that little is left for the next program. */
    boolean awaitWrites(List<GraphStatus> rounds) {
        return !isInTask
                && running(rounds)
                        .flatMap(round -> round.underWay().stream().map(round.handle()::result))
                        .allMatch(result -> RuntimeSession.of(session).await(result, PATIENCE));
    }

    /** Names the tasks that a pause should wait for. */
    List<String> writesUnderWay(List<GraphStatus> rounds) {
        return running(rounds)
                .flatMap(round ->
                        round.underWay().stream().map(key -> round.handle().id() + " " + key))
                .toList();
    }

    private Stream<RecordedRound> running(List<GraphStatus> rounds) {
        return rounds.stream()
                .filter(round -> !round.state().isFinal() && round.workers() > 0)
                .map(round -> RecordedRound.of(session, round));
    }

    /** Deletes the rounds before the last completed one. */
    public void prune() {
        List<GraphStatus> rounds = rounds();
        long base = lastCompleted(rounds);
        rounds.stream()
                .filter(round -> numberOf(round) < base - (round.dispatched() > 0 ? GRACE_ROUNDS : 0))
                .forEach(round -> session.delete(round.id()));
    }

    /** Returns whether there were any. */
    private boolean cancelOpen(List<GraphStatus> rounds, String reason) {
        List<GraphStatus> open =
                rounds.stream().filter(round -> !round.state().isFinal()).toList();
        open.forEach(round -> Results.await(session.attach(round.id()).cancel(reason)));
        return !open.isEmpty();
    }

    /** Like {@link #cancelOpen}, but the stream keeps running if the cluster would refuse this session's pool or priority. */
    public boolean cancelForRestart(List<GraphStatus> rounds) {
        reassignOpen(() -> rounds);
        return cancelOpen(
                rounds, "a program is starting the stream again; if that program has ended, resume the stream");
    }

    private void reassignOpen(Supplier<List<GraphStatus>> rounds) {
        Sharing chosen = RuntimeSession.of(session).sharing();
        if (chosen.pool().isPresent() || chosen.priority().isPresent()) {
            rounds.get().stream()
                    .filter(round -> !round.state().isFinal())
                    .forEach(round -> StandingGraphs.reassignRound(session.attach(round.id()), chosen, "its program"));
        }
    }

    /** Returns false if somebody else has taken the number. */
    public boolean claim(long number, Graph graph) {
        try {
            Results.await(session.submit(
                            graph,
                            GraphOptions.DEFAULT
                                    .withId(id(stream, number).value())
                                    .withFailFast())
                    .status());
            return true;
        } catch (GraphRejectedException refused) {
            if (next(rounds()) > number) {
                return false;
            }
            throw refused;
        }
    }

    /** Passes on a reassignment that has reached a round while it was submitting the next one. */
    void passOnSharing(long number) {
        try {
            GraphHandle<?> next = session.attach(id(stream, number + 1));
            // An operator changes the older round first, so reading it second never gives older values.
            Sharing inherited = Sharing.of(Results.await(next.status()));
            GraphStatus own = Results.await(session.attach(id(stream, number)).status());
            if (!own.state().isFinal() && !Sharing.of(own).equals(inherited)) {
                StandingGraphs.reassignRound(
                        next,
                        Sharing.of(own).orElse(Sharing.NONE.withPriority(0).withWeight(1)),
                        own.id().value());
            }
        } catch (GraphNotFoundException deleted) {
            // The stream has moved on without this round.
        }
    }

    /** Pauses the stream and submits a round, whatever the others have recorded. It returns the id of that round. */
    public GraphId replace(LongFunction<Graph> ofNumber) {
        reassignOpen(this::rounds);
        long number;
        do {
            pause();
            number = next(rounds());
        } while (!claim(number, ofNumber.apply(number)));
        return id(stream, number);
    }

    /** Runs an operation on workers for each argument, and throws its failure as a {@link StreamException}. */
    <A, R> List<R> onWorkers(Operation1<A, R> operation, List<A> arguments) {
        try {
            if (!isInTask) {
                return session.compute(arguments.stream()
                        .map(argument -> Task.call(operation, argument).impure())
                        .toList());
            }
            List<R> results = new ArrayList<>();
            for (A argument : arguments) {
                results.add(operation.apply(argument));
            }
            return results;
        } catch (TaskFailedException failed) {
            throw new StreamException(
                    String.valueOf(Objects.requireNonNullElse(failed.getCause(), failed)
                            .getMessage()),
                    failed);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new StreamException(e.toString(), e);
        }
    }

    public <A, R> R onWorker(Operation1<A, R> operation, A argument) {
        return onWorkers(operation, List.of(argument)).getFirst();
    }
}
