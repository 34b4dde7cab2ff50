package io.akkord.cluster.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.cluster.settings.HttpSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ServerTest {
    private static final List<Route> ROUTES = List.of(
            new Route("/open", Route.Audience.ANYBODY, exchange -> exchange.send(200, "text/plain", "for all")),
            new Route("/own", Route.Audience.TRUSTED, exchange -> exchange.send(200, "text/plain", "for us")),
            new Route(
                    Route.Method.POST,
                    "/post",
                    Route.Audience.BROWSERS,
                    exchange -> exchange.send(200, "text/plain", "done")),
            new Route("/broken", Route.Audience.ANYBODY, exchange -> {
                throw new IllegalStateException("a secret");
            }));

    /** All that comes back until the connection is closed. */
    private static String talk(Duration limit, String request) throws IOException {
        HttpSettings settings = new HttpSettings(new InetSocketAddress("127.0.0.1", 0), Optional.empty());
        try (Server server = Server.start(settings, ROUTES, limit);
                Socket socket = new Socket("127.0.0.1", server.url().getPort())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String ask(String line, String host) throws IOException {
        return talk(Duration.ofMinutes(1), line + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n");
    }

    @Test
    void whatCannotBeAnsweredIsToldWhy() throws IOException {
        assertThat(ask("GET /open/more", "localhost"))
                .startsWith("HTTP/1.1 404")
                .contains("/broken, /open, /own");
        assertThat(ask("DELETE /open", "localhost")).startsWith("HTTP/1.1 405").contains("Allow: GET, HEAD");
        assertThat(ask("GET /broken", "localhost")).startsWith("HTTP/1.1 500").doesNotContain("a secret");
    }

    @Test
    void aChangeIsTakenOnlyAsJsonFromTheOwnSite() throws IOException {
        String json = "\r\nContent-Type: application/json";
        assertThat(ask("POST /post", "localhost" + json + "\r\nOrigin: http://localhost"))
                .endsWith("done");
        assertThat(ask("GET /post", "localhost")).startsWith("HTTP/1.1 405");
        for (String headers : List.of(
                "localhost\r\nContent-Type: text/plain",
                "localhost" + json + "\r\nOrigin: http://localhost:81",
                "localhost" + json + "\r\nSec-Fetch-Site: same-site",
                "other.example" + json)) {
            assertThat(ask("POST /post", headers)).startsWith("HTTP/1.1 403");
        }
    }

    @Test
    void headIsAnsweredWithoutTheBody() throws IOException {
        assertThat(ask("HEAD /open?any=1", "localhost"))
                .startsWith("HTTP/1.1 200")
                .endsWith("\r\n\r\n");
    }

    @Test
    void withoutTlsOnlyNamesOfLoopbackAreTrusted() throws IOException {
        for (String host : List.of("localhost", "127.0.0.1:80", "[::1]:9464")) {
            assertThat(ask("GET /own", host)).endsWith("for us");
        }
        assertThat(ask("GET /own", "127.0.0.1.example")).startsWith("HTTP/1.1 403");
        assertThat(ask("GET /open", "127.0.0.1.example")).endsWith("for all");
    }

    @Test
    void aRequestThatNeverEndsLosesItsConnection() throws IOException {
        try {
            assertThat(talk(Duration.ofMillis(200), "GET /open HTTP/1.1\r\nHo")).isEmpty();
        } catch (SocketException reset) {
            // The time was over before the server had read what there is.
        }
    }
}
