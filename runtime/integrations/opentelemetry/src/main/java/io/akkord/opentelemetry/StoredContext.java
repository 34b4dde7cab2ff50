package io.akkord.opentelemetry;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A W3C trace context as a graph stores it: its traceparent, then a space and its tracestate if it has one. Baggage may hold secrets, and is left out. */
final class StoredContext implements TextMapGetter<String> {

    private static final List<String> HEADERS = List.of("traceparent", "tracestate");

    private StoredContext() {}

    /** Empty if the span belongs to no trace. */
    static String of(Span span) {
        Map<String, String> headers = new HashMap<>();
        W3CTraceContextPropagator.getInstance()
                .inject(Context.root().with(span), headers, (carrier, key, value) -> headers.put(key, value));
        return HEADERS.stream()
                .map(header -> headers.getOrDefault(header, ""))
                .collect(Collectors.joining(" "))
                .strip();
    }

    static Context read(String stored) {
        return W3CTraceContextPropagator.getInstance().extract(Context.root(), stored, new StoredContext());
    }

    @Override
    @SuppressWarnings("deprecation") // Older versions of the API require it.
    public Iterable<String> keys(String stored) {
        return HEADERS;
    }

    @Override
    public @Nullable String get(@Nullable String stored, String header) {
        String[] values = Objects.requireNonNullElse(stored, "").split(" ", HEADERS.size());
        int index = HEADERS.indexOf(header);
        return index >= 0 && index < values.length ? values[index] : null;
    }
}
