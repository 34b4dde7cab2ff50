package io.akkord.cluster.http.server;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsExchange;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLPeerUnverifiedException;

/** One request, and the way to answer it. It stays open until it is answered. */
public final class Exchange {
    /** Names that no name server can point elsewhere, with any port: a tunnel has another. */
    private static final Pattern LOOPBACK = Pattern.compile("(?i)(localhost|127(\\.\\d+){3}|\\[[0:]+1])(:\\d+)?");

    private final HttpExchange exchange;

    Exchange(HttpExchange exchange) {
        this.exchange = exchange;
    }

    /**
     * With TLS, whether the peer has shown a certificate of the cluster's authority. Without, the peer is on this machine, but
     * may be a browser that runs a stranger's page, whose name was made to stand for loopback: so the name counts.
     */
    public boolean isTrusted() {
        if (exchange instanceof HttpsExchange secure) {
            try {
                return secure.getSSLSession().getPeerCertificates().length > 0;
            } catch (SSLPeerUnverifiedException none) {
                return false;
            }
        }
        String host = exchange.getRequestHeaders().getFirst("Host");
        return host == null || LOOPBACK.matcher(host).matches();
    }

    /**
     * A page of another site cannot send JSON without a permission that this server never gives. Browsers also say where a request
     * comes from. The origin only counts if they do not say more, because a proxy may have changed the host.
     */
    boolean isFromOwnSite() {
        boolean isOwn = header("Sec-Fetch-Site")
                .map("same-origin"::equals)
                .or(() -> header("Origin")
                        .map(origin -> origin.endsWith("://" + header("Host").orElse(""))))
                .orElse(true);
        return isOwn && header("Content-Type").orElse("").matches("(?i)application/json\\s*(;.*)?");
    }

    public Optional<String> header(String name) {
        return Optional.ofNullable(exchange.getRequestHeaders().getFirst(name));
    }

    /** @throws IllegalArgumentException if the body has more bytes than the limit */
    public byte[] body(int limit) throws IOException {
        byte[] bytes = exchange.getRequestBody().readNBytes(limit + 1);
        if (bytes.length > limit) {
            throw new IllegalArgumentException("the request has more than " + limit + " bytes; send less");
        }
        return bytes;
    }

    /** Those of the query, decoded; of a name that is there twice, the last. */
    public Map<String, String> parameters() {
        Map<String, String> all = new HashMap<>();
        for (String pair : Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "")
                .split("&")) {
            String[] parts = pair.split("=", 2);
            if (parts.length == 2) {
                all.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
            }
        }
        return all;
    }

    /** Gives the whole answer. */
    public void send(int status, String contentType, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            if (begin(status, contentType, bytes.length)) {
                exchange.getResponseBody().write(bytes);
            }
        }
    }

    /** Gives an answer piece by piece, each as soon as it comes, until there are no more or the peer has gone. */
    public void stream(String contentType, Iterator<String> pieces) throws IOException {
        try (exchange) {
            boolean hasBody = begin(200, contentType, 0);
            while (hasBody && pieces.hasNext()) {
                exchange.getResponseBody().write(pieces.next().getBytes(StandardCharsets.UTF_8));
                exchange.getResponseBody().flush();
            }
        }
    }

    /** Whether a body follows. */
    private boolean begin(int status, String contentType, long length) throws IOException {
        Headers headers = exchange.getResponseHeaders();
        headers.set("Content-Type", contentType);
        headers.set("Cache-Control", "no-store");
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("X-Frame-Options", "DENY");
        boolean head = exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(status, head ? -1 : length);
        return !head;
    }

    /** Answers with a line for people. */
    public void refuse(int status, String why) throws IOException {
        send(status, "text/plain; charset=utf-8", why + "\n");
    }
}
