package io.akkord.cluster.monitor;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphFilter;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A question whose answer says that something is well. Checks share one that is still open, so that none pile up in an outage. */
public final class HealthProbe {
    public static final Duration PATIENCE = Duration.ofSeconds(5);

    private static final GraphFilter NONE =
            GraphFilter.ALL.withPrefix("akkord-health-probe").withStates(GraphStatus.State.RUNNING);

    private record Asked(CompletableFuture<?> answer, long nanos) {}

    private final Supplier<CompletableFuture<?>> question;
    private final String silence;
    private final Duration patience;
    private final Duration pause;
    private @Nullable Asked last;

    /**
     * @param silence what people are told if there is no answer
     * @param patience from when the question was asked
     * @param pause it is not asked again sooner
     */
    public HealthProbe(Supplier<CompletableFuture<?>> question, String silence, Duration patience, Duration pause) {
        this.question = question;
        this.silence = silence;
        this.patience = patience;
        this.pause = pause;
    }

    /** Asks coordinators for graphs of which there are none: that writes nothing, and waits for no slot. */
    public static HealthProbe ofCoordinators(List<Session> sessions, Duration patience, Duration pause) {
        List<Session> all = List.copyOf(sessions);
        return new HealthProbe(
                () -> CompletableFuture.allOf(all.stream()
                        .map(session -> session.graphs(NONE).toCompletableFuture())
                        .toArray(CompletableFuture<?>[]::new)),
                "no coordinator has answered",
                patience,
                pause);
    }

    /** Asks, and gives what waits for the verdict: several probes can so be under way together. */
    public Supplier<Optional<String>> begin() {
        try {
            Asked asked = ask();
            return () -> verdict(asked);
        } catch (RuntimeException e) {
            return () -> Optional.of(e.toString());
        }
    }

    /** What is wrong; empty if the answer has come. */
    public Optional<String> trouble() {
        return begin().get();
    }

    private synchronized Asked ask() {
        long now = System.nanoTime();
        if (last == null || (last.answer().isDone() && now - last.nanos() >= pause.toNanos())) {
            last = new Asked(question.get(), now);
        }
        return last;
    }

    private Optional<String> verdict(Asked asked) {
        try {
            asked.answer().get(patience.toNanos() - (System.nanoTime() - asked.nanos()), TimeUnit.NANOSECONDS);
            return Optional.empty();
        } catch (TimeoutException e) {
            return Optional.of(silence + " for " + patience.toSeconds() + " s");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("the check was interrupted");
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            return Optional.of(String.valueOf(cause instanceof AkkordException ? cause.getMessage() : cause));
        } catch (RuntimeException e) {
            return Optional.of(e.toString());
        }
    }
}
