package io.akkord.samples.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.samples.project.OtlpReceiver.Span;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A service with Spring Boot's own OpenTelemetry starter, which is client, coordinator and worker in one process. */
final class TracedServiceTest {

    private static final String OTHER_REQUEST = "http post /pay";

    @Test
    @Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aRequestAndItsWorkflowAreOneTraceAlthoughTheProcessIsKilled(@TempDir Path directory) throws Exception {
        UserProject project = UserProject.resolve("traced", directory);
        try (OtlpReceiver receiver = new OtlpReceiver()) {
            Process service = start(project, receiver);
            try {
                post(service, "/order");
                String trace = receiver.await("http post /order", "submit Orders.fulfil", "task Orders.reserve")
                        .get(0)
                        .trace();
                service.destroyForcibly().waitFor();
                service = start(project, receiver);

                assertThat(post(service, "/pay")).isEqualTo(trace + " " + trace);

                List<Span> spans = receiver
                        .await(
                                "task Orders.fulfil",
                                "submit Orders.ship",
                                "task Orders.ship",
                                "graph Orders.ship",
                                "graph Orders.fulfil")
                        .stream()
                        .filter(span -> !span.name().equals(OTHER_REQUEST))
                        .toList();
                List<String> ids = spans.stream().map(Span::id).toList();
                assertThat(spans).extracting(Span::trace).containsOnly(trace);
                assertThat(spans)
                        .filteredOn(span -> !ids.contains(span.parent()))
                        .extracting(Span::name)
                        .as("the spans without a parent")
                        .containsExactly("http post /order");
            } finally {
                service.destroyForcibly().waitFor();
            }
        }
    }

    private static Process start(UserProject project, OtlpReceiver receiver) throws IOException {
        return project.start(
                "example.Orders",
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--akkord.directory=data",
                "--management.tracing.sampling.probability=1",
                "--management.opentelemetry.tracing.export.otlp.endpoint=" + receiver.address() + "/v1/traces",
                "--management.opentelemetry.tracing.export.schedule-delay=50ms",
                "--management.otlp.metrics.export.url=" + receiver.address() + "/v1/metrics",
                "--management.otlp.metrics.export.enabled=false",
                "--management.logging.export.otlp.enabled=false");
    }

    private static String post(Process service, String path) throws Exception {
        String port = PrimeServiceTest.awaitLog(service, "Tomcat started on port (\\d+)");
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofString())
                .body();
    }
}
