package io.akkord.execution.inline;

import io.akkord.api.GraphId;
import io.akkord.core.protocol.ClientReply;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** The exceptions that tasks have thrown last, so that a caller in the same JVM gets the object itself, with its whole stack trace. */
final class ThrownExceptions {
    private static final int KEPT = 100;

    private record Thrown(String graph, String key, Throwable exception) {}

    private final Deque<Thrown> latest = new ArrayDeque<>();

    synchronized void add(String graph, String key, Throwable exception) {
        latest.addFirst(new Thrown(graph, key, exception));
        if (latest.size() > KEPT) {
            latest.removeLast();
        }
    }

    synchronized Optional<Throwable> find(GraphId graph, ClientReply.ResultFailed failed) {
        return latest.stream()
                .filter(thrown ->
                        thrown.graph().equals(graph.value()) && thrown.key().equals(failed.key()))
                .findFirst()
                .map(Thrown::exception)
                .filter(exception ->
                        exception.getClass().getName().equals(failed.failure().type()));
    }
}
