package io.akkord.samples.project;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Receives spans by OTLP over HTTP on loopback. The numbers are those of the fields in OTLP's trace.proto. */
final class OtlpReceiver implements AutoCloseable {

    record Span(String trace, String id, String parent, String name) {}

    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);

    /** Requests are taken whole, because the spans within one are not in the order in which they ended. */
    private final BlockingQueue<List<Span>> arriving = new LinkedBlockingQueue<>();

    private final List<Span> spans = new ArrayList<>();

    OtlpReceiver() throws IOException {
        server.createContext("/v1/traces", exchange -> {
            arriving.add(fields(ByteString.readFrom(exchange.getRequestBody()), 1)
                    .flatMap(resource -> fields(resource, 2))
                    .flatMap(scope -> fields(scope, 2))
                    .map(span -> new Span(
                            hex(span, 1),
                            hex(span, 2),
                            hex(span, 4),
                            field(span, 5).toStringUtf8()))
                    .toList());
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
    }

    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Waits for spans of these names, and returns all that have arrived by then. */
    List<Span> await(String... names) throws InterruptedException {
        while (!spans.stream().map(Span::name).toList().containsAll(List.of(names))) {
            List<Span> next = arriving.poll(1, TimeUnit.MINUTES);
            assertThat(next).as("%s among %s", List.of(names), spans).isNotNull();
            spans.addAll(next);
        }
        return List.copyOf(spans);
    }

    private static String hex(ByteString message, int number) {
        return HexFormat.of().formatHex(field(message, number).toByteArray());
    }

    private static ByteString field(ByteString message, int number) {
        return fields(message, number).findFirst().orElse(ByteString.EMPTY);
    }

    private static Stream<ByteString> fields(ByteString message, int number) {
        try {
            return UnknownFieldSet.parseFrom(message).getField(number).getLengthDelimitedList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
