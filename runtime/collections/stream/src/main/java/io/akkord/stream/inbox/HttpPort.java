package io.akkord.stream.inbox;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.Closeable;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** See {@link Inbox#listenHttp}. */
final class HttpPort implements Closeable {

    private static final int THREADS = 16;

    private final Lines.Keeper keeper;
    private final HttpServer server;
    private final ExecutorService threads = Executors.newFixedThreadPool(
            THREADS, Thread.ofVirtual().name("akkord-inbox").factory());

    HttpPort(Lines.Keeper keeper, int port) throws IOException {
        this.keeper = keeper;
        this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext("/", this::handle);
        server.setExecutor(threads);
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Headers headers = exchange.getRequestHeaders();
            if (!exchange.getRequestMethod().equals("POST")) {
                exchange.getResponseHeaders().set("Allow", "POST");
                refuse(exchange, HttpURLConnection.HTTP_BAD_METHOD, "send records by POST, one per line");
            } else if (headers.containsKey("Origin")) {
                refuse(
                        exchange,
                        HttpURLConnection.HTTP_FORBIDDEN,
                        "pages in a browser may not send records; send them from a server");
            } else if (headers.containsKey("Content-Encoding")) {
                refuse(
                        exchange,
                        HttpURLConnection.HTTP_UNSUPPORTED_TYPE,
                        "the body has a Content-Encoding; send it uncompressed");
            } else {
                take(
                        exchange,
                        String.valueOf(headers.getFirst("Content-Type")).matches("(?i)application/json\\s*(;.*)?"));
            }
        }
    }

    private void take(HttpExchange exchange, boolean isOneRecord) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(Lines.MOST_BYTES + 1);
        if (body.length > Lines.MOST_BYTES) {
            refuse(
                    exchange,
                    HttpURLConnection.HTTP_ENTITY_TOO_LARGE,
                    "the body has more than " + Lines.MOST_BYTES + " bytes; send it in parts");
            return;
        }
        try {
            keeper.append(isOneRecord && body.length > 0 ? List.of(body) : linesOf(body));
        } catch (IOException e) {
            refuse(
                    exchange,
                    HttpURLConnection.HTTP_UNAVAILABLE,
                    "the records may not have been stored: " + e.getMessage());
            return;
        }
        exchange.sendResponseHeaders(HttpURLConnection.HTTP_NO_CONTENT, -1);
    }

    private static List<byte[]> linesOf(byte[] body) throws IOException {
        Lines lines = new Lines();
        List<byte[]> all = lines.add(body, body.length);
        all.addAll(lines.end());
        return all;
    }

    private static void refuse(HttpExchange exchange, int status, String why) throws IOException {
        byte[] text = (why + "\n").getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
        exchange.sendResponseHeaders(status, text.length);
        exchange.getResponseBody().write(text);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdown();
    }
}
