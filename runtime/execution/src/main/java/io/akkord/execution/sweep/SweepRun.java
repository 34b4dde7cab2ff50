package io.akkord.execution.sweep;

import io.akkord.api.SweepReport;
import io.akkord.api.WaitTimeoutException;
import io.akkord.execution.inline.InlineCluster;
import io.akkord.execution.loop.EventLoop;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One run of a program on a fresh cluster, from its start to the user's check. */
final class SweepRun {
    /**
     * What a run is compared with.
     *
     * @param mostPoints a run with more points and waits than this counts as endless
     */
    record Expectation(int mostPoints, Optional<Promises> undisturbed) {
        static final Expectation NONE = new Expectation(200_000, Optional.empty());
        static final Expectation SHORT = new Expectation(10_000, Optional.empty());

        static Expectation from(Result undisturbed) {
            return new Expectation(20 * undisturbed.length() + SHORT.mostPoints, Optional.of(undisturbed.promises()));
        }
    }

    /**
     * What is left of a run.
     *
     * @param isExcused whether the program has failed, as it may after this disturbance
     */
    record Result(
            List<Point> points,
            int length,
            Promises promises,
            boolean isExcused,
            Optional<SweepReport.Violation> violation) {}

    private final SweepCase which;
    private final Expectation expected;
    private final Subject subject;
    private final InlineCluster cluster;
    private final Story story;
    private final Programs programs;
    private final Disturber disturber;
    private final Promises promises;
    private final PointCounter counter;
    private CompletableFuture<Boolean> awaited = new CompletableFuture<>();
    private BooleanSupplier condition = () -> false;
    private @Nullable String problem;
    private @Nullable Throwable cause;

    SweepRun(SweepCase which, Subject subject, InlineCluster cluster, Expectation expected) {
        this.which = which;
        this.expected = expected;
        this.subject = subject;
        this.cluster = cluster;
        this.story = new Story(cluster.loop());
        this.programs = new Programs(cluster, subject, story, this::onProgress);
        this.disturber = new Disturber(cluster, programs, story, this::onProgress);
        this.promises = new Promises(broken -> fail(broken, null));
        this.counter = new PointCounter(cluster, which, disturber, promises, story, this::onProgress);
    }

    Result run() {
        cluster.listen(counter);
        programs.startProgram("the program");

        runUntil(() -> programs.anyRunning().isEmpty()
                && disturber.isOver()
                && cluster.unfinished().finite().isEmpty());
        counter.stopDisturbing();
        List<Point> points = List.copyOf(counter.points());

        judgeExceptions();
        subject.copyProblem().ifPresent(text -> fail(text, null));
        // A program that has failed may not have sent the signals for which its graphs wait.
        if (programs.thrown().isEmpty() && !cluster.unfinished().finite().isEmpty()) {
            fail("a graph never ends: " + cluster.describeWaits(), null);
        }
        if (points.isEmpty()) {
            fail(
                    "the program has no points; it must compute or submit tasks with the session that the sweep gives it",
                    null);
        }
        if (!disturber.mayChangeOutcome()) {
            expected.undisturbed().ifPresent(promises::compareTokens);
        }
        if (problem == null) {
            programs.start("the check", Subject.Part.CHECK);
            runUntil(() -> programs.anyRunning().isEmpty());
            judgeExceptions();
        }
        return new Result(
                points,
                counter.length(),
                promises,
                problem == null && !programs.thrown().isEmpty(),
                Optional.ofNullable(problem)
                        .map(text -> new SweepReport.Violation(
                                disturber.applied(),
                                story.situation(),
                                text,
                                story.lines(),
                                which.toString(),
                                Optional.ofNullable(cause))));
    }

    private void runUntil(BooleanSupplier done) {
        condition = done;
        // A disturbance may follow in the same step in which the condition held.
        do {
            awaited = new CompletableFuture<>();
        } while (cluster.drive(awaited, EventLoop.FOREVER) && !done.getAsBoolean() && !isEndless());
        if (isEndless()) {
            fail("the run has not ended after " + expected.mostPoints() + " points and waits", null);
        }
        programs.anyRunning().ifPresent(name -> fail(name + " never ends: " + cluster.describeWaits(), null));
    }

    private boolean isEndless() {
        return counter.length() > expected.mostPoints();
    }

    private void onProgress() {
        if (isEndless() || condition.getAsBoolean()) {
            awaited.complete(true);
        }
    }

    private void judgeExceptions() {
        for (Programs.Thrown thrown : programs.thrown()) {
            Throwable exception = thrown.exception();
            if (exception instanceof AssertionError) {
                fail(Objects.requireNonNullElse(exception.getMessage(), exception.toString()), exception);
            } else if (!isExcused(thrown)) {
                String who = thrown.part() == Subject.Part.CHECK
                        ? "the check"
                        : thrown.part() == Subject.Part.READER ? "the reader" : "the program";
                fail(who + " failed with " + Wording.failure(exception), exception);
            }
        }
    }

    /** An error is a right answer to a disturbance that Akkord cannot hide. Every disturbance takes time, so a timeout is one too. */
    private boolean isExcused(Programs.Thrown thrown) {
        if (thrown.part() == Subject.Part.CHECK
                || disturber.applied().isEmpty()
                || thrown.exception() instanceof Error) {
            return false;
        }
        return disturber.mayChangeOutcome()
                || Stream.iterate(thrown.exception(), Objects::nonNull, Throwable::getCause)
                        .limit(20)
                        .anyMatch(WaitTimeoutException.class::isInstance);
    }

    private void fail(String text, @Nullable Throwable exception) {
        if (problem == null) {
            problem = text;
            cause = exception;
        }
    }
}
