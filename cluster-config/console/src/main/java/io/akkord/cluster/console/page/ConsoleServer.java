package io.akkord.cluster.console.page;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.output.ErrorReport;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.console.run.Followers;
import io.akkord.cluster.console.run.Source;
import io.akkord.cluster.http.server.Exchange;
import io.akkord.cluster.http.server.Route;
import io.akkord.cluster.http.server.Server;
import io.akkord.cluster.settings.HttpSettings;
import io.akkord.execution.handshake.ClusterSecret;
import io.akkord.persistence.chain.Damage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Serves the pages on loopback. Other accounts can connect there too, so only who has the key in its address is answered. */
public final class ConsoleServer implements AutoCloseable {

    private final String key = HexFormat.of().formatHex(ClusterSecret.random(), 0, 16);
    private final Source source;
    private final Followers followers;
    private final Server server;

    /**
     * @param port 0 for any free one
     * @throws IOException if it cannot listen
     */
    public ConsoleServer(Source source, int port) throws IOException {
        this.source = source;
        this.followers = new Followers(source);
        this.server = Server.start(
                new HttpSettings(
                        new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port),
                        Optional.empty()),
                routes());
    }

    public URI address() {
        return server.url().resolve("/?key=" + key);
    }

    private List<Route> routes() {
        String page = Page.served();
        List<Route> routes = new ArrayList<>(List.of(
                new Route(
                        "/", Route.Audience.TRUSTED, exchange -> exchange.send(200, "text/html; charset=utf-8", page)),
                route(
                        "graphs",
                        query -> Json.object().put("live", source.isLive()).put("graphs", source.graphs())),
                route("nodes", query -> Json.object().put("nodes", source.nodes())),
                route("run", this::run)));
        for (Question question : Question.values()) {
            routes.add(
                    route(question.word(), query -> sight(query).follower().look(run -> question.answer(run, query))));
        }
        return routes;
    }

    private Followers.Sight sight(Query query) {
        return followers.of(new GraphId(query.text("graph")));
    }

    private Json run(Query query) {
        Followers.Sight sight = sight(query);
        return sight.follower()
                .look(Question::extent)
                .put("behind", sight.isBehind())
                .put("damage", sight.follower().damage().map(Damage::message));
    }

    private Route route(String word, Function<Query, Json> answer) {
        return new Route("/api/" + word, Route.Audience.TRUSTED, exchange -> {
            try {
                answer(exchange, answer);
            } catch (RuntimeException e) {
                refuse(exchange, e);
            }
        });
    }

    private void answer(Exchange exchange, Function<Query, Json> answer) throws IOException {
        Query query = new Query(exchange.parameters());
        byte[] given = query.parameters().getOrDefault("key", "").getBytes(StandardCharsets.UTF_8);
        if (MessageDigest.isEqual(given, key.getBytes(StandardCharsets.UTF_8))) {
            exchange.send(200, "application/json", answer.apply(query).toString());
        } else {
            exchange.refuse(
                    403,
                    "the key in this address is not that of the console; open the one that \"akkord console\" has printed");
        }
    }

    private static void refuse(Exchange exchange, RuntimeException thrown) throws IOException {
        Throwable cause = ErrorReport.unwrap(thrown);
        if (cause instanceof GraphNotFoundException) {
            exchange.refuse(404, String.valueOf(cause.getMessage()));
        } else if (cause instanceof SettingsException || cause instanceof IllegalArgumentException) {
            exchange.refuse(400, String.valueOf(cause.getMessage()));
        } else if (cause instanceof AkkordException) {
            exchange.refuse(503, String.valueOf(cause.getMessage()));
        } else {
            throw thrown;
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
