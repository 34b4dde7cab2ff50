package io.akkord.table.internal.job;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.Task;
import io.akkord.api.internal.Recorded;
import io.akkord.table.internal.job.NamedGraphs.State;
import io.akkord.table.internal.query.Notices;
import io.akkord.table.internal.query.Reading;
import io.akkord.table.internal.query.Runner;
import io.akkord.table.schema.TableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One call of an action. It resumes the latest {@link Attempt} under the runner's name, or makes a further one if that has
 * failed. The body of an action gets the runner of the attempt, and must name all its graphs through that runner. The graph
 * that commits or computes the result has the attempt's own name, and all others are {@linkplain Runner#step steps}.
 */
public final class Job<R> {
    /** A function or a file that the coordinator names. Its other reasons speak of tasks, which the user has not written. */
    private static final Pattern CHANGED_PART =
            Pattern.compile("different graph: (.* (?:is new|has changed|is gone))\\. ");

    private final Runner runner;
    private final Action<R> action;
    private Attempt attempt;
    private int failures;
    private boolean hasRetried;
    private boolean hasRerun;
    private boolean hasFoundCommit;

    /** Whether this call completes a job that was cut short. That keeps its inputs, like a job whose inputs change while it runs. */
    private boolean isFinishing;

    private Job(Runner runner, Action<R> action) {
        this.runner = runner;
        this.action = action;
        this.attempt = Attempt.latest(runner, action::owns);
    }

    /** Runs an action that changes nothing outside of Akkord. */
    public static <R> R read(Runner runner, Function<Runner, R> body) {
        return run(runner, new Plain<>(body, Optional.empty(), Result.ROWS));
    }

    /** Runs an action that stores rows under the job's name until the user releases them. */
    public static <R> R store(Runner runner, Function<Runner, R> body) {
        return run(runner, new Plain<>(body, Optional.empty(), Result.STORED));
    }

    /** Runs an action whose result is that of its main graph, and is therefore known even if its plan was pruned. */
    public static <R> R compute(Runner runner, Function<Runner, Task<R>> body) {
        return run(
                runner,
                new Plain<>(attempt -> attempt.compute(body.apply(attempt)), Optional.empty(), Result.OF_GRAPH));
    }

    /**
     * Runs an action whose result the caller will write. Once that is computed, it is not computed again in the same run.
     *
     * @param isOwn see {@link Destination#owns}
     */
    public static <R> R prepare(Runner runner, Predicate<String> isOwn, Function<Runner, R> body) {
        return run(runner, new Plain<>(body, Optional.of(isOwn), Result.STORED));
    }

    /**
     * Runs an action that commits to a destination. The result of its main graph must be that of the body.
     *
     * @param body plans and commits the write that it is given
     */
    public static <W, R> R write(Runner runner, Destination<W, R> destination, BiFunction<Runner, W, R> body) {
        return Reading.of(
                runner,
                () -> runner.name().isEmpty() || hasAttempts(runner)
                        ? new Job<>(runner, new Writing<>(runner, destination, body)).call()
                        : body.apply(once(runner), begin(runner, destination)));
    }

    /** Begins the only write of a body that {@link #prepare} runs. */
    public static <W> W begin(Runner runner, Destination<W, ?> destination) {
        return runner.step(Attempt.BEGIN).compute(runner.labels().step("prepare"), destination.begin(List.of()));
    }

    private static <R> R run(Runner runner, Plain<R> action) {
        return Reading.of(
                runner,
                () -> hasAttempts(runner)
                        ? new Job<>(runner, action).call()
                        : action.body().apply(once(runner)));
    }

    /** Keeps the actions that a body calls from becoming jobs of their own. */
    private static Runner once(Runner runner) {
        return runner.name().isPresent() && runner.observer().isEmpty()
                ? runner.observedBy(new Runner.Observer() {})
                : runner;
    }

    /** A workflow that does not record its collections, or that has passed this point without attempts, must repeat its calls. */
    private static boolean hasAttempts(Runner runner) {
        return runner.name().isPresent()
                && runner.observer().isEmpty()
                && Recorded.patched("attempts of the table job " + runner.name().get());
    }

    private R call() {
        isFinishing = attempt.isResumed() && attempt.state() != State.COMPLETED;
        if (attempt.isResumed() && hasFailed()) {
            attempt = attempt.retry();
        }
        while (true) {
            R result;
            try {
                result = carryOut();
            } catch (AkkordException failure) {
                attempt = after(failure);
                continue;
            }
            if (!isToBeRerun(result)) {
                return result;
            }
            attempt = rerun();
        }
    }

    private boolean hasFailed() {
        State state = attempt.state();
        return state == State.FAILED || (!(state == State.COMPLETED && action.writes()) && attempt.hasNotedFailure());
    }

    private R carryOut() {
        try {
            return action.carryOut(attempt);
        } catch (AkkordException failure) {
            if (attempt.isResumed() && NamedGraphs.isOfPrunedGraph(failure) && attempt.state() == State.COMPLETED) {
                return action.recover(attempt).orElseThrow(() -> failure);
            }
            throw failure;
        }
    }

    /** Returns the attempt that follows a failure in this call, or throws that failure. */
    private Attempt after(AkkordException failure) {
        if (failure instanceof TableException cause
                && !NamedGraphs.isCancellation(failure)
                && action.startsAgainAfter(cause, ++failures)) {
            return attempt.retry();
        }
        boolean isOtherQuery = failure instanceof GraphRejectedException;
        if (!attempt.isNamed() || !(isOtherQuery || isFailure(failure))) {
            throw failure;
        }
        boolean hasCompleted = attempt.state() == State.COMPLETED;
        if (isOtherQuery && hasCompleted && mayRerun()) {
            return rerun();
        }
        if (isOtherQuery && hasCompleted) {
            Matcher part = CHANGED_PART.matcher(String.valueOf(failure.getMessage()));
            boolean isNamed = part.find();
            throw new GraphRejectedException("the job \"" + runner.name().orElseThrow() + "\" has already run"
                    + (isNamed ? ", but " + part.group(1) : " with another query or with other columns")
                    + "; to run it again, use a new name or call rerunIfChanged()"
                    + (isNamed ? "" : ": " + failure.getMessage()));
        }
        if (isOtherQuery || (hasCompleted && (action.writes() || NamedGraphs.isOfPrunedGraph(failure)))) {
            throw failure;
        }
        if (attempt.isResumed() && !hasRetried) {
            hasRetried = true;
            return attempt.retry();
        }
        attempt.noteFailure();
        if (!hasFoundCommit && hasCommitted(failure)) {
            hasFoundCommit = true;
            return attempt.retry();
        }
        throw failure;
    }

    /** The next call asks again, so an unknown answer only leaves the failure as it is. */
    private boolean hasCommitted(AkkordException failure) {
        try {
            return action.hasCommitted(attempt);
        } catch (TableException unknown) {
            failure.addSuppressed(unknown);
            return false;
        }
    }

    /** Whether this ends an attempt, unlike an interrupt, an absent coordinator or a cancellation that stops the call. */
    static boolean isFailure(AkkordException thrown) {
        return !NamedGraphs.isCancellation(thrown)
                && (thrown instanceof TableException
                        || thrown instanceof Attempt.Over
                        || NamedGraphs.isOfPrunedGraph(thrown));
    }

    private boolean mayRerun() {
        return runner.rerunsIfChanged() && !hasRerun;
    }

    private Attempt rerun() {
        hasRerun = true;
        return attempt.rerun();
    }

    /** Compares the result with the present state of its inputs and its output, and refuses it if they differ. */
    private boolean isToBeRerun(R result) {
        if (!attempt.isNamed()) {
            return false;
        }
        Attempt origin = action.originOf(attempt);
        if (!origin.isResumed()) {
            return false;
        }
        List<String> changes = new ArrayList<>();
        try {
            changes.addAll(action.lostOutput(attempt, result));
            if (!isFinishing || mayRerun()) {
                origin.inputs().forEach(inputs -> changes.addAll(inputs.changes()));
            }
        } catch (TableException unknown) {
            if (mayRerun() || NamedGraphs.isCancellation(unknown)) {
                throw unknown;
            }
            changes.add("it cannot be compared with the present data (" + unknown.getMessage() + ")");
        }
        if (!changes.isEmpty() && mayRerun()) {
            return true;
        }
        if (!changes.isEmpty()) {
            refuse(String.join(", and ", changes.stream().distinct().toList()));
        }
        return !isFinishing && isRerunForDatabase(origin);
    }

    /** A database has no version to compare. A query is therefore repeated, but what the job has stored stays done. */
    private boolean isRerunForDatabase(Attempt origin) {
        if (hasRerun || (action.lasts() && !runner.rerunsIfChanged())) {
            return false;
        }
        Optional<String> database = origin.inputs().stream()
                .flatMap(inputs -> inputs.databases().stream())
                .findFirst();
        String job = runner.name().orElseThrow();
        if (database.isEmpty() || !Recorded.patched("the new reading of databases by the table job " + job)) {
            return false;
        }
        if (action.writes()) {
            throw new GraphRejectedException("the job \"" + job
                    + "\" has written its result, and rerunIfChanged() cannot"
                    + " tell whether " + database.get() + " has changed; use a new name for each write, or remove"
                    + " rerunIfChanged() to write once");
        }
        if (!action.lasts()) {
            attempt.deleteRows();
        }
        return true;
    }

    /** A workflow that has gone on with such a result must do so again when it is replayed. */
    private void refuse(String problem) {
        String job = runner.name().orElseThrow();
        if (Recorded.patched("the refusal of the outdated table job " + job)) {
            throw new GraphRejectedException("the job \"" + job + "\" has " + (action.writes() ? "written" : "computed")
                    + " its result, but " + problem + "; to run it again, use a new name or call rerunIfChanged()");
        }
        warn(problem);
    }

    /** A program that only wanted to silence the guesses about its files must still see this. */
    private void warn(String problem) {
        String warning = "the job \"" + runner.name().orElseThrow() + "\" returns the result of an earlier run, but "
                + problem + "; to run it again, use a new name";
        runner.notices().warn(warning);
        if (!(runner.notices() instanceof Notices.Logged)) {
            new Notices.Logged().warn(warning);
        }
    }

    /** What the body of a {@link Plain} action returns. */
    private enum Result {
        ROWS,
        /** The result of its main graph. */
        OF_GRAPH,
        STORED
    }

    private record Plain<R>(Function<Runner, R> body, Optional<Predicate<String>> isOwn, Result result)
            implements Action<R> {
        @Override
        public boolean lasts() {
            return result == Result.STORED;
        }

        @Override
        public R carryOut(Attempt attempt) {
            return body.apply(attempt.runner());
        }

        @Override
        public boolean writes() {
            return isOwn.isPresent();
        }

        @Override
        public boolean owns(String location) {
            return isOwn.isPresent() && isOwn.get().test(location);
        }

        @Override
        public Optional<R> recover(Attempt attempt) {
            return result == Result.OF_GRAPH
                    ? new NamedGraphs(attempt.runner().session()).result(attempt.name())
                    : Optional.empty();
        }
    }
}
