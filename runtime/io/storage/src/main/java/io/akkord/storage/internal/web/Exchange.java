package io.akkord.storage.internal.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.api.internal.concurrent.Delays;
import io.akkord.storage.internal.store.BlockStream;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Retries;
import io.akkord.storage.internal.store.Unavailable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.file.FileSystemException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * One request, and as a stream the body of its answer. It follows no redirect, and its errors quote no query. Made of
 * {@link HttpURLConnection}, as the JDK's newer client has no time limit for a body that stalls. For one thread.
 */
public final class Exchange extends BlockStream {
    private static final Set<Integer> PASSING = Set.of(408, 429, 500, 502, 503, 504);
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
    private static final Pattern NOT_IN_URLS = Pattern.compile("%(?!\\p{XDigit}{2})|[^\\w%/?&=.~!$'()*+,;:@-]");

    private final Location about;
    private final HttpURLConnection connection;
    private final Duration timeout;
    private InputStream body = nullInputStream();
    private int status;
    private long missing;

    /** @param about the file that errors name */
    public Exchange(Location about, String method, String url, Duration timeout) throws IOException {
        this.about = about;
        this.timeout = timeout;
        this.connection = (HttpURLConnection) uri(url).toURL().openConnection();
        connection.setRequestMethod(method);
        connection.setInstanceFollowRedirects(false);
        connection.setUseCaches(false);
        connection.setConnectTimeout((int) timeout.toMillis());
        connection.setReadTimeout((int) timeout.toMillis());
        with("Accept", "*/*");
        with("Accept-Encoding", "identity");
    }

    public static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }

    public Exchange with(String header, String value) {
        connection.setRequestProperty(header, value);
        return this;
    }

    public Exchange send() throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw Retries.interrupted(about);
        }
        try {
            status = connection.getResponseCode();
            InputStream given = status < 400 ? connection.getInputStream() : connection.getErrorStream();
            body = given == null ? nullInputStream() : given;
            missing = given == null ? 0 : length();
            return this;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    public Exchange send(InputStream content, long size) throws IOException {
        connection.setDoOutput(true);
        connection.setFixedLengthStreamingMode(size);
        with("Content-Type", "application/octet-stream");
        try (OutputStream out = connection.getOutputStream()) {
            for (byte[] block = content.readNBytes(1 << 18); block.length > 0; block = content.readNBytes(1 << 18)) {
                // Sockets have no time limit for writing.
                CompletableFuture<Void> written = new CompletableFuture<>();
                var _ = Delays.orTimeout(written, timeout.toMillis(), TimeUnit.MILLISECONDS)
                        .exceptionally(late -> {
                            connection.disconnect();
                            return null;
                        });
                out.write(block);
                written.complete(null);
            }
        } catch (IOException e) {
            throw failure(e);
        }
        return send();
    }

    public int status() {
        return status;
    }

    /** Of the body; -1 if the server does not tell. */
    public long length() {
        return connection.getContentLengthLong();
    }

    /** Empty if there is none. */
    public String header(String name) {
        return Optional.ofNullable(connection.getHeaderField(name)).orElse("");
    }

    /** In milliseconds; 0 if there is none. */
    public long time(String header) {
        return connection.getHeaderFieldDate(header, 0);
    }

    /** Where the answer sends to, as an absolute URL. */
    @SuppressWarnings("deprecation") // URI rejects text that URL accepts.
    public Optional<String> redirect() throws IOException {
        if (!REDIRECTS.contains(status) || header("Location").isEmpty()) {
            return Optional.empty();
        }
        URI target =
                uri(new URL(connection.getURL(), header("Location")).toString().replaceFirst("(?s)#.*", ""));
        if (!target.getScheme().equals("https")
                && !target.getScheme().equals(connection.getURL().getProtocol())) {
            throw new FileSystemException(
                    about.toString(),
                    null,
                    server() + " redirects to " + target.getScheme() + ":, which is not followed");
        }
        return Optional.of(target.toString());
    }

    /** For a status that the caller has no use for. */
    public IOException refusal() {
        return PASSING.contains(status)
                ? new Unavailable(server(), "HTTP " + status)
                : new FileSystemException(about.toString(), null, server() + " answers with HTTP " + status);
    }

    public String server() {
        return connection.getURL().getProtocol() + "://" + connection.getURL().getHost()
                + (connection.getURL().getPort() < 0
                        ? ""
                        : ":" + connection.getURL().getPort());
    }

    @Override
    protected int readSome(byte[] into, int offset, int length) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw Retries.interrupted(about);
        }
        int count;
        try {
            count = body.read(into, offset, length);
        } catch (IOException e) {
            throw failure(e);
        }
        if (count < 0 && missing > 0) {
            throw new Unavailable(server(), "its response was interrupted");
        }
        missing -= Math.max(0, count);
        return count;
    }

    @Override
    public void close() {
        try {
            body.close();
        } catch (IOException e) {
            connection.disconnect();
        }
    }

    private IOException failure(IOException e) {
        connection.disconnect();
        String why = e.toString().replaceAll("\\?\\S*", "");
        if (e instanceof UnknownHostException || e.getCause() instanceof CertificateException) {
            return new FileSystemException(about.toString(), null, server() + " cannot be reached: " + why);
        }
        return new Unavailable(server(), why);
    }

    /** Encodes what a browser would. */
    private static URI uri(String url) {
        String rest = url.replaceFirst("^\\w+://[^/?]*", "");
        return URI.create(url.substring(0, url.length() - rest.length())
                + NOT_IN_URLS.matcher(rest).replaceAll(odd -> encoded(odd.group())));
    }
}
