package io.akkord.storage.internal.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Unavailable;
import io.akkord.storage.internal.store.Variables;
import io.akkord.storage.internal.web.Exchange;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Makes the two requests to S3 that OpenDAL's Java binding cannot: a read on condition of a version, and a request for a key with
 * two slashes in a row.
 */
record S3Reader(Service service, String endpoint, Duration timeout) {
    private static final int MOST_ERROR_BYTES = 8 << 10;
    private static final Pattern PLAIN_ENDPOINT =
            Pattern.compile("https?://([a-zA-Z0-9.-]+|\\[[\\p{XDigit}:]+])(:\\d+)?");
    private static final Pattern LOOPBACK = Pattern.compile("https?://(localhost|127[.\\d]+|\\[::1])(:\\d+)?");
    private static final Pattern STRONG_ETAG = Pattern.compile("(?!null$)[\\w-]+");
    private static final boolean HAS_PROXY = new Variables(System::getenv)
            .first("HTTPS_PROXY", "https_proxy", "HTTP_PROXY", "http_proxy", "ALL_PROXY", "all_proxy")
            .isPresent();

    /** Returns nothing if only OpenDAL knows the credentials, the proxy, or how to complete the endpoint. */
    static Optional<S3Reader> of(Service service, Duration timeout) {
        Map<String, String> options = service.options();
        String endpoint = options.getOrDefault("endpoint", "").replaceFirst("/+$", "");
        boolean canSign = service.keys() != null
                || options.containsKey("access_key_id")
                || options.containsKey("allow_anonymous");
        boolean isDirect =
                (HAS_PROXY ? LOOPBACK : PLAIN_ENDPOINT).matcher(endpoint).matches()
                        && !endpoint.contains("//" + options.get("bucket") + ".")
                        && !endpoint.endsWith("//s3.amazonaws.com");
        return service.kind().equals("s3") && canSign && isDirect
                ? Optional.of(new S3Reader(service, endpoint, timeout))
                : Optional.empty();
    }

    Optional<Entry> head(Location file) throws IOException {
        try (Exchange answer = request("HEAD", file).send()) {
            return switch (answer.status()) {
                case 200 -> Optional.of(Entry.file(file, answer.length(), version(answer)));
                case 404 -> Optional.empty();
                default -> throw refusal(file).of(answer.status(), "");
            };
        }
    }

    /** Returns nothing if the answer is not that range of that version, as after a change or from a server without ETags. */
    Optional<byte[]> read(Entry file, long offset, int length) throws IOException {
        if (!STRONG_ETAG.matcher(file.version()).matches()) {
            return Optional.empty();
        }
        Exchange exchange = request("GET", file.location())
                .with("range", "bytes=" + offset + "-" + (offset + length - 1))
                .with("if-match", "\"" + file.version() + "\"");
        try {
            exchange.send();
        } catch (FileSystemException e) {
            // OpenDAL has its own trust store, and may accept a certificate that this JVM does not.
            return Optional.empty();
        }
        try (exchange) {
            int status = exchange.status();
            if (status >= 400 && status != 404 && status != 412 && status != 416 && status != 501) {
                throw refusal(file.location()).of(status, new String(exchange.readNBytes(MOST_ERROR_BYTES), UTF_8));
            }
            boolean isRange = status == 206
                    ? exchange.header("Content-Range")
                            .equals("bytes " + offset + "-" + (offset + length - 1) + "/" + file.size())
                    : status == 200 && offset == 0 && exchange.length() == file.size();
            // The caller's second look tells a changed file from a server that treats conditions differently.
            return isRange && version(exchange).equals(file.version())
                    ? Optional.of(body(exchange, length))
                    : Optional.empty();
        }
    }

    private static byte[] body(Exchange answer, int length) throws IOException {
        byte[] bytes = new byte[length];
        if (answer.readNBytes(bytes, 0, length) < length) {
            throw new Unavailable(answer.server(), "its response was interrupted");
        }
        return bytes;
    }

    private Exchange request(String method, Location file) throws IOException {
        String path = Exchange.encoded("/" + file.authority() + file.path())
                .replace("%2F", "/")
                .replace("%7E", "~")
                .replace("*", "%2A");
        Exchange exchange = new Exchange(file, method, endpoint + path, timeout);
        Map<String, String> options = service.withCurrentKeys().options();
        if (options.containsKey("access_key_id")) {
            SignatureV4.headers(method, URI.create(endpoint + path), options, Instant.now())
                    .forEach(exchange::with);
        }
        return exchange;
    }

    private Refusal refusal(Location file) {
        return new Refusal(service, file, service.rights().read());
    }

    private static String version(Exchange answer) {
        return answer.header("ETag").replace("\"", "");
    }
}
