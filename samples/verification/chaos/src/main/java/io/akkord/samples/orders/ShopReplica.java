package io.akkord.samples.orders;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.akkord.Akkord;
import io.akkord.api.AkkordException;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.EffectToken;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.Workflow;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.Executors;

/**
 * One replica of an order service, with the HTTP interface of the Spring sample {@code spring-replicas}. It gets its port and
 * its settings as system properties.
 */
public final class ShopReplica {

    private static final int REPLY_BYTES = 100_000;

    private ShopReplica() {}

    public static void main(String[] arguments) throws IOException {
        Session akkord = Akkord.local();
        Runtime.getRuntime().addShutdownHook(new Thread(akkord::close));
        HttpServer server = HttpServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.getInteger("server.port", 0)), 0);
        server.setExecutor(Executors.newCachedThreadPool());
        server.createContext("/orders/", exchange -> serve(akkord, exchange));
        server.start();
    }

    private static void serve(Session akkord, HttpExchange exchange) throws IOException {
        try {
            reply(exchange, 200, answer(akkord, exchange.getRequestURI()));
        } catch (GraphNotFoundException unknown) {
            reply(exchange, 200, ReplicasDrill.UNKNOWN);
        } catch (ClusterUnavailableException away) {
            reply(exchange, 503, away.toString());
        } catch (AkkordException failure) {
            reply(exchange, 200, failure.toString());
        }
    }

    private static void reply(HttpExchange exchange, int status, String text) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    private static String answer(Session akkord, URI request) {
        String order = request.getPath().split("/")[2];
        String query = request.getQuery();
        if (query == null) {
            GraphHandle<String> workflow = akkord.attach(order, String.class);
            GraphStatus status = Results.await(workflow.status());
            return status.state().isFinal()
                    ? workflow.await()
                    : Verdict.OPEN + status.message().orElse("");
        }
        if (request.getPath().endsWith("/approval")) {
            akkord.signal(order, "approved", query.contains("approved=true"), "the answer");
        } else {
            akkord.submit(order, Task.call(ShopReplica::order, order, query.contains("covered=true")));
        }
        return "";
    }

    /** Uses the replies after the approval, by when another replica may have taken the order over. */
    @Workflow("replica-order")
    public static String order(String order, boolean isCovered) {
        byte[] reservation = step(order, "reserve");
        if (!isCovered) {
            step(order, "release");
            return Order.Fate.DECLINED.result;
        }
        byte[] receipt = step(order, "charge");
        boolean isApproved = Session.current().compute(Task.awaiting("approved", Boolean.class));
        if (!Arrays.equals(reservation, replyTo(order, "reserve"))
                || !Arrays.equals(receipt, replyTo(order, "charge"))) {
            return "a reply has changed";
        }
        if (isApproved) {
            step(order, "ship");
            return Order.Fate.APPROVED.result;
        }
        step(order, "refund");
        step(order, "release");
        return Order.Fate.REJECTED.result;
    }

    private static byte[] step(String order, String step) {
        return Session.current()
                .compute(Task.call(ShopReplica::book, order, step).effect());
    }

    /** Stands for an external system, which writes each request into the ledger. */
    public static byte[] book(String order, String step) throws IOException {
        String line = order + " " + step + " " + EffectToken.current().text() + "\n";
        Files.writeString(Path.of(System.getProperty("shop.ledger", "ledger.txt")), line, StandardOpenOption.APPEND);
        return replyTo(order, step);
    }

    private static byte[] replyTo(String order, String step) {
        byte[] reply = new byte[REPLY_BYTES];
        new Random((order + step).hashCode()).nextBytes(reply);
        return reply;
    }
}
