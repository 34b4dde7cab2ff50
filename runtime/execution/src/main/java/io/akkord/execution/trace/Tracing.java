package io.akkord.execution.trace;

import io.akkord.api.GraphStatus;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Consumer;

/** The service that makes spans. A context is one line of text, which only the provider reads. */
public interface Tracing {

    /** The provider on Akkord's own class path, if there is one. */
    Optional<Tracing> PROVIDER =
            ServiceLoader.load(Tracing.class, Tracing.class.getClassLoader()).findFirst();

    /** What a span is about: a graph, and an operation by the user's name for it. */
    record Subject(String graph, String operation) {}

    /**
     * A span that has begun.
     *
     * @param context what the graph stores as the parent of its other spans; empty if there is no trace
     * @param end ends the span, with the reason if the graph was not accepted; from any thread
     */
    record Submission(String context, Consumer<Optional<Throwable>> end) {}

    /** How and when a graph has ended. */
    record End(GraphStatus.State outcome, String message, long submittedMillis, long wallMillis) {}

    /** The span of a try is current in its thread until it is closed. */
    interface Try extends AutoCloseable {
        void failed(Throwable thrown);

        /** The try has neither a result nor a failure: it begins again later, or is no longer wanted. */
        void interrupted();

        @Override
        void close();
    }

    /** @param isRoot whether it begins a trace, instead of continuing that of this thread */
    Submission submit(Subject subject, boolean isRoot);

    Try run(String context, Subject subject, int task, int attempt);

    /** Makes the span of a whole graph, which has just ended. */
    void ended(String context, Subject subject, End end);
}
