package io.akkord.cluster.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Requests to Kubernetes with the rights of a pod's service account. */
final class ApiServer {

    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Pod pod;
    private final String address;
    private final HttpClient client;

    ApiServer(Pod pod) throws IOException {
        this.pod = pod;
        this.address = "https://" + pod.apiServer();
        this.client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(PATIENCE)
                .sslContext(trusting(pod.authority()))
                .build();
    }

    JsonNode get(String path) throws IOException {
        return content(send("GET", path, ""));
    }

    /** @param fields as JSON; all others stay */
    void patch(String path, String fields) throws IOException {
        content(send("PATCH", path, fields));
    }

    /** Whether it was still there. */
    boolean delete(String path) throws IOException {
        HttpResponse<String> response = send("DELETE", path, "");
        if (response.statusCode() == 404) {
            return false;
        }
        content(response);
        return true;
    }

    private HttpResponse<String> send(String method, String path, String body) throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address + path))
                .timeout(PATIENCE)
                .header("Authorization", "Bearer " + pod.token())
                .method(method, BodyPublishers.ofString(body));
        if (!body.isEmpty()) {
            request.header("Content-Type", "application/merge-patch+json");
        }
        try {
            return client.send(request.build(), BodyHandlers.ofString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for Kubernetes");
        } catch (IOException e) {
            throw new IOException("Kubernetes does not answer at " + address + ": " + e, e);
        }
    }

    private static JsonNode content(HttpResponse<String> response) throws IOException {
        String body = response.body();
        if (response.statusCode() / 100 == 2) {
            return JSON.readTree(body);
        }
        String why = body.startsWith("{") ? JSON.readTree(body).path("message").asText() : body.strip();
        throw new IOException("Kubernetes rejected " + response.request().method() + " "
                + response.uri().getPath() + " with " + response.statusCode() + ": " + why);
    }

    /** Of a client that shows no certificate. */
    static SSLContext trusting(Path authority) throws IOException {
        try (InputStream file = Files.newInputStream(authority)) {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(file)) {
                store.setCertificateEntry("authority-" + store.size(), each);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("the certificates in " + authority + " cannot be used: " + e.getMessage(), e);
        }
    }
}
