package io.akkord.opentelemetry;

import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Stream;

/** Finds the OpenTelemetry of this process: that of the newest open Spring context, else the global one. */
final class Telemetry {

    private static final Deque<OpenTelemetry> BEANS = new ConcurrentLinkedDeque<>();

    private static final boolean CONFIGURES_ITSELF = Boolean.getBoolean("otel.java.global-autoconfigure.enabled")
            || Boolean.parseBoolean(System.getenv("OTEL_JAVA_GLOBAL_AUTOCONFIGURE_ENABLED"));

    /** Spring Boot 3 brings an older API, in which the first look at the global instance settles it for good. */
    private static final boolean CAN_PEEK = Stream.of(GlobalOpenTelemetry.class.getMethods())
            .anyMatch(method -> method.getName().equals("getOrNoop"));

    private Telemetry() {}

    /** Uses this instance until the result is closed. */
    static AutoCloseable use(OpenTelemetry bean) {
        BEANS.addFirst(bean);
        return () -> BEANS.remove(bean);
    }

    static OpenTelemetry current() {
        OpenTelemetry bean = BEANS.peekFirst();
        if (bean != null) {
            return bean;
        }
        return CAN_PEEK && !CONFIGURES_ITSELF ? GlobalOpenTelemetry.getOrNoop() : GlobalOpenTelemetry.get();
    }
}
