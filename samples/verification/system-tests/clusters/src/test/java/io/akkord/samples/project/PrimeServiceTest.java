package io.akkord.samples.project;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The Spring Boot example, in a process of its own and over HTTP. */
final class PrimeServiceTest {

    private static final Path PROJECT = Path.of("../../../examples/spring-boot");

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @TempDir
    private Path directory;

    /** In every build, {@code TracedServiceTest} runs a Spring Boot service over HTTP. */
    @Test
    @Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @Tag("release")
    void itCountsIsHealthyAndAnswersWhatItWasAskedBeforeItEnds() throws Exception {
        Process service = UserProject.resolve(PROJECT, directory)
                .start(
                        "example.PrimeService",
                        "--server.port=0",
                        "--akkord.directory=data",
                        "--logging.level.web=debug",
                        "--server.tomcat.connection-timeout=5m",
                        "--spring.mvc.async.request-timeout=5m",
                        "--spring.lifecycle.timeout-per-shutdown-phase=5m");
        try {
            int port = Integer.parseInt(awaitLog(service, "Tomcat started on port (\\d+)"));
            String root = "http://127.0.0.1:" + port;
            assertThat(send("GET", root + "/actuator/health").join()).contains("\"akkord\":{\"status\":\"UP\"}");
            assertThat(send("PUT", root + "/counts/first?below=100000").join()).contains("\"first\"", "\"state\"");

            try (Socket unfinished = new Socket(InetAddress.getLoopbackAddress(), port)) {
                keepBusy(unfinished);
                CompletableFuture<String> count = send("GET", root + "/counts/first");
                awaitLog(service, "(GET) \"/counts/first");
                service.toHandle().destroy();

                assertThat(count.join()).isEqualTo("9592");
            }
            assertThat(service.inputReader().lines()).anyMatch(line -> line.contains("Graceful shutdown complete"));
            assertThat(directory.resolve("data/spill"))
                    .as("left by a session that was closed")
                    .isEmptyDirectory();
        } finally {
            service.destroyForcibly();
        }
    }

    @Test
    void itHasUnderFortyLines() throws IOException {
        assertThat(Files.readAllLines(PROJECT.resolve("src/main/java/example/PrimeService.java")))
                .hasSizeLessThan(40);
    }

    /**
     * Sends a request without its body. Tomcat does not count an asynchronous request as active at the moment when it resumes it,
     * so without another request its graceful shutdown may close the connection just before the answer is written.
     */
    private static void keepBusy(Socket socket) throws IOException {
        String head = """
                PUT /counts/never HTTP/1.1
                Host: localhost
                Content-Type: application/x-www-form-urlencoded
                Content-Length: 1
                Expect: 100-continue

                """;
        socket.getOutputStream().write(head.replace("\n", "\r\n").getBytes(US_ASCII));
        assertThat(new String(socket.getInputStream().readNBytes(12), US_ASCII)).isEqualTo("HTTP/1.1 100");
    }

    static CompletableFuture<String> send(String method, String address) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(address))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        return HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()).thenApply(HttpResponse::body);
    }

    static String awaitLog(Process service, String pattern) throws IOException {
        StringBuilder log = new StringBuilder();
        for (String line; (line = service.inputReader().readLine()) != null; ) {
            Matcher found = Pattern.compile(pattern).matcher(line);
            if (found.find()) {
                return found.group(1);
            }
            log.append(line).append('\n');
        }
        throw new AssertionError("the service has ended without " + pattern + ":\n" + log);
    }
}
