package io.akkord.cluster.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.cluster.tls.TlsMaterial;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;

/** The port of a node as a client has it; each request has a connection of its own. */
record Port(URI url, SSLContext tls) {
    record Answer(int status, String body) {}

    static Port plain(URI url) {
        return new Port(url, null);
    }

    static Port withCertificate(URI url, Path files) {
        return new Port(
                url,
                TlsMaterial.load(files.resolve("ca.pem"), files.resolve("node.pem"), files.resolve("node-key.pem"))
                        .context());
    }

    Answer get(String path) {
        try {
            HttpURLConnection connection =
                    (HttpURLConnection) url.resolve(path).toURL().openConnection(Proxy.NO_PROXY);
            if (connection instanceof HttpsURLConnection secure) {
                secure.setSSLSocketFactory(tls.getSocketFactory());
            }
            connection.setRequestProperty("Connection", "close");
            connection.setReadTimeout(60_000);
            int status = connection.getResponseCode();
            try (InputStream body = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
                return new Answer(status, new String(body.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The first answer that has all these texts. A node tells nobody of a change, so it is asked until then. */
    String until(String path, String... texts) {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        String body = get(path).body();
        while (!Stream.of(texts).allMatch(body::contains) && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            body = get(path).body();
        }
        assertThat(body).contains(texts);
        return body;
    }

    /** The first metrics that have all these whole lines. */
    String metricsWith(String... lines) {
        return until(
                "/metrics", Stream.of(lines).map(line -> "\n" + line + "\n").toArray(String[]::new));
    }
}
