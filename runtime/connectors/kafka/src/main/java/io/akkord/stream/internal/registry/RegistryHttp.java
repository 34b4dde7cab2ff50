package io.akkord.stream.internal.registry;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.akkord.api.internal.Redaction;
import io.akkord.api.internal.UnicodeText;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.storage.internal.store.Guard;
import io.akkord.storage.internal.store.Location;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.security.cert.CertificateException;
import java.util.Map;
import javax.net.ssl.HttpsURLConnection;
import org.jspecify.annotations.Nullable;

/** Sends requests to a registry, and tells its outages from wrong settings and from damaged records. */
record RegistryHttp(String url, RegistrySettings settings) {

    private static final int TIMEOUT_MILLIS = 20_000;
    private static final int MOST_ANSWER_BYTES = 16 << 20;
    private static final String MEDIA_TYPE = "application/vnd.schemaregistry.v1+json";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** @param body is null for a GET request */
    JsonNode request(String path, @Nullable Map<String, ?> body, String expectedField) throws IOException {
        String label = "The schema registry at " + url;
        HttpURLConnection connection = connect(path);
        int status;
        JsonNode answer;
        try {
            if (body != null) {
                connection.setDoOutput(true);
                connection.setRequestProperty("Content-Type", MEDIA_TYPE);
                JSON.writeValue(connection.getOutputStream(), body);
            }
            status = connection.getResponseCode();
            answer = parse(status < 400 ? connection.getInputStream() : connection.getErrorStream());
        } catch (IOException e) {
            if (e.getCause() instanceof CertificateException) {
                throw new StreamException(
                        label + " is not trusted: " + e.getMessage()
                                + "; check ssl.truststore.location in the file passed to withSettings",
                        e);
            }
            throw outage(label + " cannot be reached: " + e, e);
        } finally {
            connection.disconnect();
        }
        if (status / 100 == 2 && answer.has(expectedField)) {
            return answer;
        }
        String problem = label + " answers " + path + " with HTTP " + status + ": "
                + UnicodeText.truncate(Redaction.message(answer.path("message").asText("no " + expectedField)), 1_000);
        boolean isCutOff = status == 200
                && answer.isMissingNode()
                && String.valueOf(connection.getContentType()).contains("json");
        if (status >= 500 || status == 408 || status == 429 || isCutOff) {
            throw outage(problem, null);
        }
        if (path.startsWith("/schemas/") && answer.path("error_code").asInt() / 100 == 404) {
            throw new IllegalArgumentException(
                    problem + "; the record is damaged, or was written with another registry");
        }
        throw new StreamException(problem
                + switch (status) {
                    case 401, 403 ->
                        "; check basic.auth.user.info or bearer.auth.token in the file passed to withSettings";
                    case 409, 422 -> "; use a schema that is valid and compatible with the subject";
                    default -> "; check the URL, the subject and auto.register.schemas";
                });
    }

    /** A stream retries after this class in any function, even if the function wraps it. */
    private static ConnectException outage(String problem, @Nullable IOException cause) {
        ConnectException outage = new ConnectException(problem);
        outage.initCause(cause);
        return outage;
    }

    private static JsonNode parse(@Nullable InputStream body) throws IOException {
        try (body) {
            return body == null ? MissingNode.getInstance() : JSON.readTree(body.readNBytes(MOST_ANSWER_BYTES));
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
    }

    private HttpURLConnection connect(String path) throws IOException {
        if (!new Guard(WorkerEnvironment.current().allowedFiles()).allows(Location.of(url))) {
            throw new StreamException(url + " is not allowed; add that to akkord.files.allow on the workers");
        }
        if (path.matches("[^?]*(/|%2F|%5C)\\.\\..*")) {
            throw new StreamException("the subject in " + path + " could lead out of the registry's URL; rename it");
        }
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(url + path).toURL().openConnection();
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        connection.setRequestProperty("Accept", MEDIA_TYPE + ", application/json");
        settings.headers().forEach(connection::setRequestProperty);
        if (connection instanceof HttpsURLConnection secure && !settings.tls().isEmpty()) {
            secure.setSSLSocketFactory(RegistryTls.sockets(settings.tls()));
        }
        return connection;
    }
}
