package io.akkord.storage.internal.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * An S3 server in this JVM, on loopback, with one bucket in memory. It records, delays and refuses requests on demand. It checks
 * no signatures and takes no multipart uploads or batch deletes; {@link S3Server} does. Until it is closed, the system properties
 * point to it.
 */
public final class MockS3 implements AutoCloseable {
    /** The URL of the bucket. */
    public static final String BUCKET = "s3://shop";

    private static final int PAGE = 1_000;

    /**
     * A request that has arrived.
     *
     * @param method that of HTTP, {@code LIST} or {@code COPY}
     * @param key of a listing, its prefix
     * @param accessKey the id of the key that signed it, or empty
     */
    public record Request(String method, String key, boolean hasDelimiter, String accessKey) {}

    private record Stored(byte[] bytes, String etag) {}

    private record Answer(int status, byte[] body) {
        static Answer error(int status, String code) {
            return new Answer(
                    status, ("<Error>" + xml("Code", code) + xml("Message", "Refused") + "</Error>").getBytes(UTF_8));
        }
    }

    private final NavigableMap<String, Stored> objects = new ConcurrentSkipListMap<>();
    private final Queue<Request> requests = new ConcurrentLinkedQueue<>();
    private final AtomicLong bytesRead = new AtomicLong();
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicInteger mostOpen = new AtomicInteger();
    private final Map<String, Optional<String>> replaced = new HashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer server;
    private volatile Duration delay = Duration.ZERO;
    private volatile boolean ignoresConditions;
    private volatile Function<Request, Optional<Answer>> refusal = request -> Optional.empty();

    public MockS3() throws IOException {
        System.setProperty("sun.net.httpserver.nodelay", "true");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100);
        server.setExecutor(threads);
        server.createContext("/", this::serve);
        server.start();
        S3Server.variables(endpoint(), "mock-id", "mock-secret", "no-such-file")
                .forEach((name, value) -> replaced.put(name, Optional.ofNullable(System.setProperty(name, value))));
    }

    public String endpoint() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Stores an object without a request. */
    public void put(String key, byte[] bytes) {
        objects.put(key, new Stored(bytes, "\"" + UUID.randomUUID() + "\""));
    }

    /** Returns the keys of all objects in order, without a request. */
    public List<String> keys() {
        return List.copyOf(objects.keySet());
    }

    public void delayEachRequest(Duration time) {
        delay = time;
    }

    /** Answers some requests with an error, such as 403 and {@code AccessDenied}. This replaces an earlier rule. */
    public void refuse(Predicate<Request> which, int status, String code) {
        refusal = request -> which.test(request) ? Optional.of(Answer.error(status, code)) : Optional.empty();
    }

    /** Imitates a policy for one prefix, with a condition on {@code s3:prefix}. Under it, S3 refuses missing keys too. */
    public void allowOnly(String prefix) {
        refuse(
                request -> !request.key().startsWith(prefix)
                        || (request.method().matches("GET|HEAD") && !objects.containsKey(request.key())),
                403,
                "AccessDenied");
    }

    /** Imitates a server that does not know {@code If-None-Match}, and so replaces an object that was to be created. */
    public void ignoreConditions() {
        ignoresConditions = true;
    }

    public List<Request> requests() {
        return List.copyOf(requests);
    }

    /** Returns how many bytes of objects were sent. */
    public long bytesRead() {
        return bytesRead.get();
    }

    public int mostRequestsAtOnce() {
        return mostOpen.get();
    }

    public void resetCounts() {
        requests.clear();
        bytesRead.set(0);
        mostOpen.set(0);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
        replaced.forEach((name, before) ->
                before.ifPresentOrElse(value -> System.setProperty(name, value), () -> System.clearProperty(name)));
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            mostOpen.accumulateAndGet(open.incrementAndGet(), Math::max);
            Thread.sleep(delay.toMillis());
            Answer answer = answer(exchange, exchange.getRequestBody().readAllBytes());
            open.decrementAndGet();
            boolean hasBody =
                    answer.body().length > 0 && !exchange.getRequestMethod().equals("HEAD");
            exchange.sendResponseHeaders(answer.status(), hasBody ? answer.body().length : -1);
            if (hasBody) {
                exchange.getResponseBody().write(answer.body());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Answer answer(HttpExchange exchange, byte[] body) {
        Map<String, String> query = new HashMap<>();
        for (String pair :
                Objects.toString(exchange.getRequestURI().getRawQuery(), "").split("&")) {
            String[] sides = pair.split("=", 2);
            query.put(sides[0], sides.length == 2 ? URLDecoder.decode(sides[1], UTF_8) : "");
        }
        boolean lists = query.containsKey("list-type");
        boolean copies = !header(exchange, "x-amz-copy-source").isEmpty();
        Request request = new Request(
                lists ? "LIST" : copies ? "COPY" : exchange.getRequestMethod(),
                lists
                        ? query.getOrDefault("prefix", "")
                        : exchange.getRequestURI().getPath().replaceFirst("^/[^/]*/?", ""),
                query.containsKey("delimiter"),
                header(exchange, "Authorization").replaceFirst(".*Credential=([^/]*).*", "$1"));
        // Whether a process still has to try the conditions of this port depends on the earlier tests.
        if (!request.key().contains(".akkord-probe-")) {
            requests.add(request);
        }
        return refusal.apply(request).orElseGet(() -> switch (request.method()) {
            case "LIST" -> list(request, query);
            case "GET", "HEAD" -> read(request, exchange);
            case "COPY" -> copy(header(exchange, "x-amz-copy-source"), request.key());
            case "PUT" ->
                write(
                        request.key(),
                        body,
                        ignoresConditions || header(exchange, "If-None-Match").isEmpty(),
                        header(exchange, "If-Match"));
            case "DELETE" -> {
                objects.remove(request.key());
                yield new Answer(204, new byte[0]);
            }
            default -> Answer.error(405, "MethodNotAllowed");
        });
    }

    private synchronized Answer write(String key, byte[] bytes, boolean replaces, String expectedEtag) {
        Stored old = objects.get(key);
        boolean isExpected =
                expectedEtag.isEmpty() || (old != null && old.etag().equals(expectedEtag));
        if (!isExpected || (!replaces && old != null)) {
            return Answer.error(412, "PreconditionFailed");
        }
        put(key, bytes);
        return new Answer(200, new byte[0]);
    }

    private Answer copy(String source, String key) {
        Stored stored =
                objects.get(URLDecoder.decode(source.replace("+", "%2B"), UTF_8).replaceFirst("^/?[^/]*/", ""));
        if (stored == null) {
            return Answer.error(404, "NoSuchKey");
        }
        put(key, stored.bytes());
        return new Answer(200, xml("CopyObjectResult", "").getBytes(UTF_8));
    }

    private Answer read(Request request, HttpExchange exchange) {
        Stored stored = objects.get(request.key());
        if (stored == null) {
            return Answer.error(404, "NoSuchKey");
        }
        if (!List.of("", stored.etag()).contains(header(exchange, "If-Match"))) {
            return Answer.error(412, "PreconditionFailed");
        }
        int size = stored.bytes().length;
        exchange.getResponseHeaders().set("ETag", stored.etag());
        String[] range = header(exchange, "Range").split("[=-]");
        if (range.length < 3) {
            exchange.getResponseHeaders().set("Content-Length", Integer.toString(size));
            bytesRead.addAndGet(request.method().equals("GET") ? size : 0);
            return new Answer(200, stored.bytes());
        }
        int from = Integer.parseInt(range[1]);
        int to = Math.min(size, Integer.parseInt(range[2]) + 1);
        if (from >= to) {
            return Answer.error(416, "InvalidRange");
        }
        exchange.getResponseHeaders().set("Content-Range", "bytes " + from + "-" + (to - 1) + "/" + size);
        bytesRead.addAndGet(to - from);
        return new Answer(206, Arrays.copyOfRange(stored.bytes(), from, to));
    }

    private Answer list(Request request, Map<String, String> query) {
        StringBuilder files = new StringBuilder();
        StringBuilder folders = new StringBuilder();
        Map.Entry<String, Stored> next = objects.ceilingEntry(query.getOrDefault("continuation-token", request.key()));
        int left = Integer.parseInt(query.getOrDefault("max-keys", Integer.toString(PAGE)));
        while (next != null && next.getKey().startsWith(request.key()) && left-- > 0) {
            String key = next.getKey();
            int slash = request.hasDelimiter() ? key.indexOf('/', request.key().length()) : -1;
            if (slash < 0) {
                files.append("<Contents>" + xml("Key", key) + xml("LastModified", "2024-01-01T00:00:00Z")
                        + xml("ETag", next.getValue().etag())
                        + xml("Size", next.getValue().bytes().length) + "</Contents>");
            } else {
                folders.append("<CommonPrefixes>" + xml("Prefix", key.substring(0, slash + 1)) + "</CommonPrefixes>");
            }
            next = objects.higherEntry(slash < 0 ? key : key.substring(0, slash + 1) + Character.MAX_VALUE);
        }
        String more = xml("IsTruncated", left < 0)
                + (next != null && left < 0 ? xml("NextContinuationToken", next.getKey()) : "");
        return new Answer(200, ("<ListBucketResult>" + more + files + folders + "</ListBucketResult>").getBytes(UTF_8));
    }

    private static String header(HttpExchange exchange, String name) {
        return Objects.toString(exchange.getRequestHeaders().getFirst(name), "");
    }

    private static String xml(String element, Object text) {
        return "<" + element + ">" + text.toString().replace("&", "&amp;").replace("<", "&lt;") + "</" + element + ">";
    }
}
