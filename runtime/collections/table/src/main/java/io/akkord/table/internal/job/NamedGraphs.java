package io.akkord.table.internal.job;

import io.akkord.api.AkkordException;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.GraphCancelledException;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.TaskStatus;
import io.akkord.api.internal.CurrentSession;
import io.akkord.api.internal.Recorded;
import io.akkord.api.internal.Surroundings;
import io.akkord.table.internal.query.Runner;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Looks up the graphs of a job, and keeps notes about it. A note is a named graph whose result is a text, so the first program
 * that submits it decides for all others. A replay of the current task gets the same answers.
 */
record NamedGraphs(Session session) {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final int MOST_CAUSES = 50;

    enum State {
        ABSENT,
        UNFINISHED,
        COMPLETED,
        /** Failed or cancelled. */
        FAILED
    }

    State state(String graph) {
        return State.valueOf(
                observed("the state of the graph " + graph, () -> look(graph).name()));
    }

    private State look(String graph) {
        try {
            GraphStatus status = Results.await(session.attach(graph).status());
            return switch (status.state()) {
                case COMPLETED -> State.COMPLETED;
                case FAILED, CANCELLED -> State.FAILED;
                default -> State.UNFINISHED;
            };
        } catch (GraphNotFoundException none) {
            return State.ABSENT;
        }
    }

    /** Whether the graph may have started its last task, which depends on all others. */
    boolean mayHaveReachedEnd(String graph) {
        return observed("the progress of the graph " + graph, () -> {
            try {
                return look(graph) != State.ABSENT
                        && Results.await(session.attach(graph).tasks()).stream()
                                        .filter(task -> task.state() != TaskStatus.State.COMPLETED)
                                        .count()
                                < 2;
            } catch (GraphNotFoundException | GraphRejectedException pruned) {
                return true;
            }
        });
    }

    /** Returns the result of a graph that has completed. */
    @SuppressWarnings("unchecked") // A step of a job has one type.
    <T> Optional<T> result(String graph) {
        return state(graph) == State.COMPLETED ? Optional.of((T) await(graph)) : Optional.empty();
    }

    private Object await(String graph) {
        return Runner.reported(() -> session.attach(graph, Object.class).await());
    }

    Optional<String> note(String name) {
        return note(name, Optional.empty());
    }

    /** Writes a note unless it exists, and returns the text that it has. */
    String note(String name, String text) {
        return note(name, Optional.of(text)).orElseThrow();
    }

    /** A note that an operator has cancelled has no text, so another graph takes its place. */
    private Optional<String> note(String name, Optional<String> text) {
        State state = state(name);
        if (state == State.FAILED) {
            return note(name + "-again", text);
        }
        if (state != State.ABSENT) {
            return Optional.of((String) await(name));
        }
        try {
            return text.map(mine -> session.compute(name, Task.literal(mine)));
        } catch (GraphRejectedException | TaskFailedException refused) {
            if (state(name) == State.ABSENT) {
                throw refused;
            }
            return note(name, text);
        }
    }

    /** In a task, an absent coordinator must not fail the graph. */
    private static <T> T observed(String subject, Supplier<T> question) {
        while (true) {
            try {
                return Recorded.value(subject, question);
            } catch (ClusterUnavailableException unanswered) {
                if (!CurrentSession.isBound()) {
                    throw unanswered;
                }
                pause();
            }
        }
    }

    private static void pause() {
        try {
            Surroundings.sleep(PAUSE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AkkordException("interrupted while waiting for the cluster", e);
        }
    }

    static boolean isCancellation(Throwable failure) {
        return hasCause(failure, GraphCancelledException.class);
    }

    static boolean isOfPrunedGraph(Throwable failure) {
        return hasCause(failure, GraphNotFoundException.class);
    }

    private static boolean hasCause(Throwable failure, Class<?> type) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MOST_CAUSES)
                .anyMatch(type::isInstance);
    }
}
