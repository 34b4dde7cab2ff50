package io.akkord.opentelemetry;

import io.akkord.api.GraphStatus;
import io.akkord.api.internal.Redaction;
import io.akkord.execution.trace.Tracing;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletionException;

/** Makes the spans. All spans of a graph are children of its submission, which is short and so is exported before them. */
public final class OpenTelemetryTracing implements Tracing {

    /** Further tasks of a graph have a span only if they fail, because backends drop traces that are much larger. */
    static final int MOST_TASKS = 10_000;

    @Override
    public Submission submit(Subject subject, boolean isRoot) {
        Span span = span("submit", subject, isRoot ? Context.root() : Context.current())
                .setSpanKind(SpanKind.PRODUCER)
                .startSpan();
        return new Submission(StoredContext.of(span), refusal -> {
            refusal.ifPresent(thrown -> fail(
                    span,
                    thrown instanceof CompletionException
                            ? Objects.requireNonNullElse(thrown.getCause(), thrown)
                            : thrown));
            span.end();
        });
    }

    @Override
    public Try run(String context, Subject subject, int task, int attempt) {
        Context parent = StoredContext.read(context);
        return new TrySpan(
                span("task", subject, parent)
                        .setSpanKind(SpanKind.CONSUMER)
                        .setAttribute("akkord.task.number", task)
                        .setAttribute("akkord.task.attempt", attempt),
                parent,
                task < MOST_TASKS);
    }

    @Override
    public void ended(String context, Subject subject, Tracing.End end) {
        long submittedMillis = end.submittedMillis();
        Span span = span("graph", subject, StoredContext.read(context))
                .setAttribute("akkord.graph.state", end.outcome().name())
                .setStartTimestamp(Instant.ofEpochMilli(submittedMillis))
                .startSpan();
        if (end.outcome() == GraphStatus.State.FAILED) {
            span.setStatus(StatusCode.ERROR, Redaction.text(end.message()));
        }
        span.end(Instant.ofEpochMilli(Math.max(submittedMillis, end.wallMillis())));
    }

    private static SpanBuilder span(String kind, Subject subject, Context parent) {
        return Telemetry.current()
                .getTracer("io.akkord")
                .spanBuilder((kind + " " + subject.operation()).strip())
                .setParent(parent)
                .setAttribute("akkord.graph.id", subject.graph());
    }

    private static void fail(Span span, Throwable thrown) {
        span.setStatus(StatusCode.ERROR, Redaction.text(Objects.requireNonNullElse(thrown.getMessage(), "")))
                .setAttribute("error.type", thrown.getClass().getName())
                .recordException(Redaction.exception(thrown, Redaction::text));
    }

    private static final class TrySpan implements Try {
        private final SpanBuilder builder;
        private final Instant began = Instant.now();
        private final Scope scope;
        private Span span;

        @SuppressWarnings("MustBeClosedChecker") // the scope is closed with this object
        TrySpan(SpanBuilder builder, Context parent, boolean startsNow) {
            this.builder = builder;
            this.span = startsNow ? builder.startSpan() : Span.getInvalid();
            this.scope = (startsNow ? parent.with(span) : parent).makeCurrent();
        }

        @Override
        public void failed(Throwable thrown) {
            if (!span.getSpanContext().isValid()) {
                span = builder.setStartTimestamp(began).startSpan();
            }
            fail(span, thrown);
        }

        @Override
        public void interrupted() {
            span.setAttribute("akkord.task.interrupted", true);
        }

        @Override
        public void close() {
            scope.close();
            span.end();
        }
    }
}
