package io.akkord.stream.internal.round;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.Operation1;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.WaitTimeoutException;
import io.akkord.api.internal.Recorded;
import io.akkord.api.internal.RuntimeSession;
import io.akkord.api.internal.Surroundings;
import io.akkord.stream.internal.job.Job;
import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The calls that a user's code makes to a stream. In a program they go straight to the rounds. A task may be replayed when the rounds
 * are different, so there each look at them and each change is recorded as a whole. It must not wait for another task while it holds
 * its slot, so its waits are calls of its session, which depend only on what it has recorded.
 */
public record SeriesCalls(Series series) {

    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration ROUND = Duration.ofMillis(Cadence.ROUND_MILLIS);

    /** Returns false in a program, and in a workflow that does not record its collections. */
    public boolean areRecorded() {
        return Recorded.recordsCollections();
    }

    /** Asks a question that waits for no task. */
    public <T> T observe(String subject, Function<Series, T> question) {
        if (!areRecorded()) {
            return question.apply(series);
        }
        Session unrecorded = RuntimeSession.of(series.session()).unrecorded();
        return Recorded.value(
                subject + " of stream " + series.stream(),
                () -> question.apply(new Series(unrecorded, series.stream(), true)));
    }

    /** Makes a change, which a replay repeats only if the task was interrupted before its next change or wait. */
    public <T> T change(String subject, Function<Series, T> change) {
        // A replay must not make the earlier observations again, since it would see this change in them.
        commit("before " + subject);
        T result = observe(subject, change);
        commit(subject);
        return result;
    }

    /** A recorded value reaches the journal with the next call. */
    private void commit(String subject) {
        if (areRecorded()) {
            Session.current().compute(Task.literal(subject + " of stream " + series.stream()));
        }
    }

    /** Like {@link #change}, without a result. */
    public void run(String subject, Consumer<Series> change) {
        change(subject, direct -> {
            change.accept(direct);
            return true;
        });
    }

    /** See {@link Series#pause}. */
    public void pause() {
        if (areRecorded()) {
            awaitWrites();
        }
        run("the pause", Series::pause);
    }

    private void awaitWrites() {
        List<String> writes = writesUnderWay();
        Duration pause = FIRST_PAUSE;
        for (List<String> left = writes;
                !Collections.disjoint(writes, left) && pause.compareTo(Series.PATIENCE) < 0;
                left = writesUnderWay()) {
            pause = sleep(pause);
        }
    }

    private List<String> writesUnderWay() {
        return observe("the writes", direct -> direct.look(direct::writesUnderWay));
    }

    /** Returns the length of the next pause. */
    private Duration sleep(Duration pause) {
        series.session().compute(Task.after(pause));
        return Collections.min(List.of(pause.multipliedBy(2), ROUND));
    }

    /** Waits for one round after the other, as long as the question finds an open one. Only for recorded calls. */
    public void awaitAll(Function<Series, Optional<OpenRound>> question) {
        Optional<OpenRound> before = Optional.empty();
        Duration pause = FIRST_PAUSE;
        for (Optional<OpenRound> open = openRound(question); open.isPresent(); open = openRound(question)) {
            if (open.equals(before)) {
                pause = sleep(pause);
            } else {
                completes(open.get());
                pause = FIRST_PAUSE;
            }
            before = open;
        }
    }

    public Optional<OpenRound> openRound(Function<Series, Optional<OpenRound>> question) {
        return observe("the open round", question);
    }

    /**
     * Waits like {@link Series#await}, and returns the same. Only for recorded calls.
     */
    public boolean await(OpenRound round) {
        try {
            if (round.isIdle()) {
                series.session().compute(round.end(), ROUND);
            } else {
                series.session().compute(round.end());
            }
        } catch (WaitTimeoutException stillIdle) {
            return false;
        } catch (TaskFailedException ended) {
            awaitRecorded(round);
        }
        return round.isInterlude();
    }

    /** Waits for the first round after a rewind. */
    public void awaitPrepared(GraphId round) {
        OpenRound open = new OpenRound(round.value(), RoundKeys.PREPARED);
        if (!areRecorded() || !completes(open)) {
            awaitRecorded(open);
        }
    }

    private boolean completes(OpenRound round) {
        try {
            series.session().compute(round.end());
            return true;
        } catch (TaskFailedException failedCancelledOrDeleted) {
            return false;
        }
    }

    /** Throws what a program gets that waits for the round. */
    private void awaitRecorded(OpenRound round) {
        observe("the end of a round", direct -> {
            direct.awaitRecorded(new GraphId(round.graph()));
            return true;
        });
    }

    /**
     * Runs an operation on the stream's stored job. A cluster recognises the verb. It checks the caller's right to the round, and gives
     * the task the round's code and owner.
     */
    <T> T request(String verb, Operation1<Job, T> operation) {
        if (!areRecorded()) {
            return series.look(rounds -> {
                Task<T> request = request(verb, Resume.withJob(series, rounds).value(), operation);
                return unwrapped(() -> series.session().compute(request));
            });
        }
        for (String round = roundWithJob(); ; ) {
            Task<T> request = request(verb, round, operation);
            String name = verb + "." + round + "." + uniqueSuffix();
            try {
                return unwrapped(() -> series.session().compute(name, request));
            } catch (GraphNotFoundException gone) {
                String before = round;
                round = roundWithJob();
                if (round.equals(before)) {
                    throw gone;
                }
            }
        }
    }

    private String roundWithJob() {
        return observe(
                "the program",
                direct -> direct.look(rounds -> Resume.withJob(direct, rounds)).value());
    }

    private static String uniqueSuffix() {
        return HexFormat.of()
                .toHexDigits(Recorded.value("the name of a request", Surroundings::uniqueId)
                        .getLeastSignificantBits());
    }

    private static <T> Task<T> request(String verb, String round, Operation1<Job, T> operation) {
        return Task.of(new GraphId(round), RoundKeys.JOB, Job.class)
                .map(operation)
                .impure()
                .withKey(verb + "." + round);
    }

    private static <T> T unwrapped(Supplier<T> request) {
        try {
            return request.get();
        } catch (TaskFailedException failed) {
            TaskFailedException inner = failed;
            while (inner.getCause() instanceof TaskFailedException deeper) {
                inner = deeper;
            }
            throw inner.getCause() instanceof AkkordException refusal ? refusal : inner;
        }
    }
}
