package io.akkord.storage;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Serves one file by HTTPS on loopback. The last name of a path lists the habits of the server, with commas. */
final class WebServer implements AutoCloseable {
    /** So many of the next answers end in their middle. */
    final AtomicInteger breaks = new AtomicInteger();
    /** So many of the next answers are 503. */
    final AtomicInteger busy = new AtomicInteger();

    final List<String> paths = new CopyOnWriteArrayList<>();
    final List<String> ranges = new CopyOnWriteArrayList<>();
    volatile byte[] content;

    private final HttpsServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();

    WebServer(SSLContext tls, byte[] content) throws IOException {
        this.content = content;
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
    }

    static SSLContext selfSigned(Path directory) throws Exception {
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool"));
        command.addAll(
                List.of("-genkeypair -keyalg EC -dname CN=test -ext san=ip:127.0.0.1 -storepass secret -keystore keys"
                        .split(" ")));
        new ProcessBuilder(command).directory(directory.toFile()).start().waitFor();
        KeyStore keys = KeyStore.getInstance(directory.resolve("keys").toFile(), "secret".toCharArray());
        KeyManagerFactory own = KeyManagerFactory.getInstance("PKIX");
        own.init(keys, "secret".toCharArray());
        TrustManagerFactory trusted = TrustManagerFactory.getInstance("PKIX");
        trusted.init(keys);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(own.getKeyManagers(), trusted.getTrustManagers(), null);
        return tls;
    }

    String url(String path) {
        return "https://127.0.0.1:" + server.getAddress().getPort() + path;
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String name = path.substring(path.lastIndexOf('/') + 1);
        paths.add(path);
        if (take(busy) || name.matches("\\d+")) {
            end(exchange, name.matches("\\d+") ? Integer.parseInt(name) : 503);
        } else if (name.equals("moved")) {
            String target = Objects.requireNonNullElse(exchange.getRequestURI().getQuery(), "moved");
            exchange.getResponseHeaders().set("Location", target);
            end(exchange, 302);
        } else if (name.equals("stalls")) {
            exchange.sendResponseHeaders(200, content.length);
            exchange.getResponseBody().flush();
        } else {
            send(exchange, List.of(name.split(",")), content);
        }
    }

    private void send(HttpExchange exchange, List<String> habits, byte[] bytes) throws IOException {
        describe(exchange.getResponseHeaders(), habits, Arrays.hashCode(bytes));
        String range = exchange.getRequestHeaders().getFirst("Range");
        boolean partly = range != null && habits.contains("ranges");
        int from = 0;
        int to = bytes.length;
        if (partly) {
            ranges.add(range);
            from = Integer.parseInt(range.split("[=-]")[1]);
            to = Math.min(to, Integer.parseInt(range.split("[=-]")[2]) + 1);
            if (from >= to) {
                end(exchange, 416);
                return;
            }
            exchange.getResponseHeaders().set("Content-Range", "bytes " + from + "-" + (to - 1) + "/" + bytes.length);
        }
        boolean broken = take(breaks);
        exchange.sendResponseHeaders(partly ? 206 : 200, habits.contains("chunked") ? 0 : to - from);
        if (broken) {
            exchange.getResponseBody().write(bytes, from, (to - from) / 2);
            exchange.getResponseBody().flush();
            throw new IOException("broken on purpose");
        }
        exchange.getResponseBody().write(bytes, from, to - from);
        exchange.close();
    }

    private static void describe(Headers headers, List<String> habits, int hash) {
        if (habits.contains("tag") || habits.contains("weak")) {
            headers.set("ETag", habits.contains("weak") ? "W/\"always\"" : "\"" + hash + "\"");
        }
        if (habits.contains("time") || habits.contains("now")) {
            Instant changed = habits.contains("now") ? Instant.now() : Instant.ofEpochSecond(1 + (hash >>> 2));
            headers.set("Last-Modified", DateTimeFormatter.RFC_1123_DATE_TIME.format(changed.atZone(ZoneOffset.UTC)));
        }
    }

    private static void end(HttpExchange exchange, int status) throws IOException {
        exchange.sendResponseHeaders(status, -1);
        exchange.close();
    }

    private static boolean take(AtomicInteger left) {
        return left.getAndUpdate(count -> Math.max(0, count - 1)) > 0;
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
