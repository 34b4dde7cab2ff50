package io.akkord.cluster.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.cluster.settings.HttpSettings;
import io.akkord.cluster.tls.CertificateFiles;
import io.akkord.cluster.tls.TlsMaterial;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
        assertThat(ask("GET https://other.example/own", "other.example")).startsWith("HTTP/1.1 403");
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

    @Test
    void overTlsALargeAnswerArrivesWholeAndOnlyACertificateIsTrusted(@TempDir Path certs) throws Exception {
        CertificateFiles.make(certs, List.of(), Optional.empty());
        Supplier<TlsMaterial> tls =
                TlsMaterial.follow(certs.resolve("ca.pem"), certs.resolve("node.pem"), certs.resolve("node-key.pem"));
        String large = "0123456789".repeat(300_000);
        List<Route> routes =
                List.of(new Route("/", Route.Audience.TRUSTED, exchange -> exchange.send(200, "text/plain", large)));
        KeyStore authority = KeyStore.getInstance("PKCS12");
        authority.load(null, null);
        try (InputStream in = Files.newInputStream(certs.resolve("ca.pem"))) {
            authority.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(authority);
        SSLContext anonymous = SSLContext.getInstance("TLS");
        anonymous.init(null, trust.getTrustManagers(), null);

        try (Server server =
                Server.start(new HttpSettings(new InetSocketAddress("127.0.0.1", 0), Optional.of(tls)), routes)) {
            assertThat(askOverTls(server, tls.get().context())).endsWith("\r\n\r\n" + large);
            assertThat(askOverTls(server, anonymous)).startsWith("HTTP/1.1 403").contains("needs a client certificate");
        }
    }

    private static String askOverTls(Server server, SSLContext client) throws IOException {
        try (Socket socket =
                client.getSocketFactory().createSocket("127.0.0.1", server.url().getPort())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write("GET / HTTP/1.1\r\nHost: pod.example\r\nConnection: close\r\n\r\n"
                            .getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }
}
