package io.akkord.stream.kafka;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/** The part of Confluent's REST API that serializers use. A schema's id is also its version. */
final class RegistryMock implements AutoCloseable {

    private static final ObjectMapper JSON = new ObjectMapper();

    final List<JsonNode> schemas = new CopyOnWriteArrayList<>();
    final List<String> requests = new CopyOnWriteArrayList<>();
    volatile int failure;
    volatile String authorization;

    private final HttpServer server;

    /** Schemas are cached by URL, and a later mock may get the same port. */
    private final String root = "/" + UUID.randomUUID();

    RegistryMock() throws IOException {
        this(HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0));
    }

    RegistryMock(HttpServer server) {
        this.server = server;
        server.createContext(root + "/s", this::serve);
        server.createContext(root + "/compatibility", this::serve);
        server.start();
    }

    String url() {
        return (server instanceof HttpsServer ? "https" : "http") + "://127.0.0.1:"
                + server.getAddress().getPort() + root;
    }

    void add(Map<String, ?> schema) {
        schemas.add(JSON.valueToTree(schema));
    }

    private void serve(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getRawPath().substring(root.length());
        String query = exchange.getRequestURI().getRawQuery();
        requests.add(query == null ? path : path + "?" + query);
        boolean isKnown =
                Objects.equals(authorization, exchange.getRequestHeaders().getFirst("Authorization"));
        Object found = isKnown && failure == 0 ? find(exchange, path) : null;
        int status = !isKnown ? 401 : failure != 0 ? failure : found == null ? 404 : 200;
        exchange.sendResponseHeaders(status, 0);
        JSON.writeValue(
                exchange.getResponseBody(),
                found == null ? Map.of("error_code", status * 100 + 3, "message", "the reason") : found);
    }

    private Object find(HttpExchange exchange, String path) throws IOException {
        if (path.startsWith("/compatibility")) {
            return Map.of("is_compatible", true);
        }
        if (path.endsWith("/latest")) {
            ObjectNode latest = schemas.get(schemas.size() - 1).deepCopy();
            return latest.put("id", schemas.size()).put("version", schemas.size());
        }
        if (exchange.getRequestMethod().equals("GET")) {
            int id = Integer.parseInt(path.substring(path.lastIndexOf('/') + 1));
            return id > schemas.size() ? null : schemas.get(id - 1);
        }
        JsonNode schema = JSON.readTree(exchange.getRequestBody());
        if (path.endsWith("/versions") && !schemas.contains(schema)) {
            schemas.add(schema);
        }
        int id = schemas.indexOf(schema) + 1;
        return id == 0 ? null : Map.of("id", id, "version", id);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
