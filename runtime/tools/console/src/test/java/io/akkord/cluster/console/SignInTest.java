package io.akkord.cluster.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.api.Task;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.tls.CertificateFiles;
import io.akkord.cluster.tls.Tokens;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A coordinator with certificates, and a client that has none. */
@Timeout(240)
class SignInTest {
    @TempDir
    Path directory;

    private HttpClient browser;
    private URI console;

    private static HttpClient trusting(Path authority) throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try (InputStream in = Files.newInputStream(authority)) {
            store.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return HttpClient.newBuilder().sslContext(context).build();
    }

    private HttpRequest.Builder request(String path, String tokenFile) throws IOException {
        return HttpRequest.newBuilder(console.resolve(path))
                .header(
                        "Authorization",
                        "Bearer "
                                + Files.readString(directory.resolve(tokenFile)).strip());
    }

    private String send(HttpRequest.Builder request) throws Exception {
        HttpResponse<String> response = browser.send(request.build(), HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }

    private Map<String, Object> user(String name, String right) {
        return Map.of("right", right, "tokens", List.of(Tokens.make(name, directory.resolve(name))));
    }

    @Test
    void aTokenOpensTheConsoleUnderItsRightsAndTheKeyStillNeedsACertificate() throws Exception {
        Path certs = directory.resolve("certs");
        CertificateFiles.make(certs, List.of(), Optional.empty());
        browser = trusting(certs.resolve("ca.pem"));
        Tokens.make("bob", directory.resolve("unlisted"));
        try (AkkordNode node = AkkordNode.start(ConfigFactory.parseMap(Map.of(
                        "akkord.profile",
                        List.of("coordinator"),
                        "akkord.directory",
                        directory.resolve("node").toString(),
                        "akkord.port",
                        0,
                        "akkord.http.port",
                        0,
                        "akkord.tls.enabled",
                        true,
                        "akkord.tls.directory",
                        certs.toString(),
                        "akkord.access.users",
                        Map.of("bob", user("bob", "submitter"), "olga", user("olga", "operator"))))
                .withFallback(ConfigFactory.load()))) {
            console = node.console().orElseThrow();
            node.akkord().submit("order", Task.awaiting("go", String.class));

            assertThat(send(HttpRequest.newBuilder(console))).startsWith("200 <!doctype");
            assertThat(send(HttpRequest.newBuilder(console.resolve("/api/visitor?" + console.getQuery()))))
                    .startsWith("403 the key needs a client certificate");
            assertThat(send(request("/api/visitor", "unlisted")))
                    .startsWith("403 the coordinator does not know this token");
            assertThat(send(request("/api/visitor", "bob"))).contains("\"right\":\"submitter\"");
            assertThat(send(request("/metrics", "olga"))).startsWith("403");
            assertThat(cancelAs("bob")).contains("REFUSED", "that needs the role operator");
            assertThat(cancelAs("olga")).contains("ACCEPTED");
            assertThat(Results.await(node.akkord().attach(new GraphId("order")).status())
                            .message())
                    .hasValueSatisfying(text -> assertThat(text).contains("cancelled by olga"));
        }
    }

    private String cancelAs(String user) throws Exception {
        return send(request("/api/act", user)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(
                        "{\"action\":\"cancel\",\"graphs\":[\"order\"],\"dryRun\":false,\"fields\":{}}")));
    }
}
