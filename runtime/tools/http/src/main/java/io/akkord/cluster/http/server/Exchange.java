package io.akkord.cluster.http.server;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/** One request, and the way to answer it. It stays open until it is answered. */
public final class Exchange {
    /** Names that no name server can point elsewhere, with any port: a tunnel has another. */
    private static final Pattern LOOPBACK = Pattern.compile("(?i)(localhost|127(\\.\\d+){3}|\\[[0:]+1])(:\\d+)?");

    private final Request request;
    private final Response response;
    private final Callback done;

    Exchange(Request request, Response response, Callback done) {
        this.request = request;
        this.response = response;
        this.done = done;
    }

    /** Asks the connection, because a request may claim any scheme. */
    boolean hasTls() {
        return tls() != null;
    }

    private EndPoint.@Nullable SslSessionData tls() {
        return request.getConnectionMetaData().getConnection().getEndPoint().getSslSessionData();
    }

    /**
     * With TLS, whether the peer has shown a certificate of the cluster's authority. Without, the peer is on this machine, but
     * may be a browser that runs a stranger's page, whose name was made to stand for loopback: so the name counts.
     */
    public boolean isTrusted() {
        EndPoint.SslSessionData tls = tls();
        return tls != null
                ? tls.peerCertificates() != null
                : header("Host").map(host -> LOOPBACK.matcher(host).matches()).orElse(true);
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
        return Optional.ofNullable(request.getHeaders().get(name));
    }

    /** @throws IllegalArgumentException if the body has more bytes than the limit */
    public byte[] body(int limit) throws IOException {
        byte[] bytes = Request.asInputStream(request).readNBytes(limit + 1);
        if (bytes.length > limit) {
            throw new IllegalArgumentException("the request has more than " + limit + " bytes; send less");
        }
        return bytes;
    }

    /** Those of the query, decoded; of a name that is there twice, the last. */
    public Map<String, String> parameters() {
        Map<String, String> all = new HashMap<>();
        for (String pair :
                Objects.requireNonNullElse(request.getHttpURI().getQuery(), "").split("&")) {
            String[] parts = pair.split("=", 2);
            if (parts.length == 2) {
                all.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
            }
        }
        return all;
    }

    /** Gives the whole answer. */
    public void send(int status, String contentType, String body) throws IOException {
        begin(status, contentType);
        Content.Sink.write(response, true, body, done);
    }

    /** Gives an answer piece by piece, each as soon as it comes, until there are no more or the peer has gone. */
    public void stream(String contentType, Iterator<String> pieces) throws IOException {
        begin(200, contentType);
        // Waiting for the next piece is no fault of the peer.
        request.addIdleTimeoutListener(_ -> false);
        try {
            Content.Sink.write(response, false, BufferUtil.EMPTY_BUFFER);
            while (!request.getMethod().equals("HEAD") && pieces.hasNext()) {
                Content.Sink.write(response, false, StandardCharsets.UTF_8.encode(pieces.next()));
            }
            done.succeeded();
        } catch (IOException | RuntimeException e) {
            done.failed(e);
            throw e;
        }
    }

    private void begin(int status, String contentType) {
        response.setStatus(status);
        response.getHeaders()
                .put("Content-Type", contentType)
                .put("Cache-Control", "no-store")
                .put("X-Content-Type-Options", "nosniff")
                .put("X-Frame-Options", "DENY");
    }

    /** Answers with a line for people. */
    public void refuse(int status, String why) throws IOException {
        send(status, "text/plain; charset=utf-8", why + "\n");
    }
}
