package io.akkord.spring;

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

/**
 * Asks coordinators for graphs of which there are none: that writes nothing, and waits for no slot. Checks share a question that
 * is still open, so that none pile up in an outage. Safe for use by several threads.
 */
final class HealthProbe {

    static final Duration PATIENCE = Duration.ofSeconds(5);

    private static final GraphFilter NONE =
            GraphFilter.ALL.withPrefix("akkord-health-probe").withStates(GraphStatus.State.RUNNING);

    private final List<Session> sessions;
    private final Duration patience;
    private CompletableFuture<Void> answer = CompletableFuture.completedFuture(null);

    HealthProbe(List<Session> sessions, Duration patience) {
        this.sessions = List.copyOf(sessions);
        this.patience = patience;
    }

    /** What is wrong; empty if all have answered. */
    Optional<String> trouble() {
        try {
            ask().get(patience.toMillis(), TimeUnit.MILLISECONDS);
            return Optional.empty();
        } catch (TimeoutException e) {
            return Optional.of("no coordinator has answered for " + patience.toSeconds() + " s");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("the check was interrupted");
        } catch (ExecutionException e) {
            return Optional.of(String.valueOf(e.getCause()));
        } catch (RuntimeException e) {
            return Optional.of(e.toString());
        }
    }

    private synchronized CompletableFuture<Void> ask() {
        if (answer.isDone()) {
            answer = CompletableFuture.allOf(sessions.stream()
                    .map(session -> session.graphs(NONE).toCompletableFuture())
                    .toArray(CompletableFuture<?>[]::new));
        }
        return answer;
    }
}
