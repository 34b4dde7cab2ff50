package io.akkord.cluster.console.page;

import io.akkord.api.GraphId;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.console.run.Followers;
import io.akkord.cluster.console.run.GraphSource;
import io.akkord.cluster.http.ConsoleRoutes;
import io.akkord.cluster.http.server.Exchange;
import io.akkord.cluster.http.server.Route;
import io.akkord.execution.handshake.ClusterSecret;
import io.akkord.persistence.chain.Damage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The page, and the answers to it. Other accounts can connect to loopback too, so only who has the key in its address is answered. */
public final class Site implements ConsoleRoutes {

    private static final Duration MEASUREMENTS_WITHIN = Duration.ofSeconds(1);

    private interface Answering {
        void answer(Exchange exchange, Query query) throws IOException;
    }

    private final String key = HexFormat.of().formatHex(ClusterSecret.random(), 0, 16);
    private final GraphSource source;
    private final Optional<Path> images;
    private final Followers followers;
    private final Streams streams = new Streams();

    /** @param mostBytes of the heap, for the graphs that are looked at */
    public Site(GraphSource source, Optional<Path> images, long mostBytes) {
        this.source = source;
        this.images = images;
        this.followers = new Followers(source, mostBytes);
    }

    /** For a console in a process that has other work. */
    public static long bytesOfGuest() {
        return Runtime.getRuntime().maxMemory() / 8;
    }

    @Override
    public String entry() {
        return "/?key=" + key;
    }

    @Override
    public List<Route> routes() {
        List<Route> routes = new ArrayList<>(List.of(
                new Route(
                        "/",
                        Route.Audience.TRUSTED,
                        exchange -> exchange.send(200, "text/html; charset=utf-8", Page.served())),
                pushed(
                        "graphs",
                        query -> Json.object().put("live", source.isLive()).put("graphs", source.graphs())),
                pushed("nodes", query -> Json.object().put("nodes", source.nodes())),
                pushed(
                        "cluster",
                        query -> Measurements.cluster(source.measured().all(MEASUREMENTS_WITHIN))),
                pushed("version", query -> Json.object().put("version", source.version(graph(query)))),
                pushed("images", query -> Json.object()
                        .put("images", images.map(Gallery::newest).orElse(List.of()))),
                asked("run", this::run)));
        for (Question question : Question.values()) {
            routes.add(asked(question.word(), query -> answer(question, query)));
        }
        return routes;
    }

    private static GraphId graph(Query query) {
        return GraphId.of(query.text("graph"));
    }

    private Json run(Query query) {
        Followers.Sight sight = followers.of(graph(query));
        return sight.follower()
                .look(Question::extent)
                .put("behind", sight.isBehind())
                .put("hasImages", images.isPresent())
                .put("damage", sight.follower().damage().map(Damage::message));
    }

    private Json answer(Question question, Query query) {
        if (question.needsMeasurements()) {
            source.measured().all(MEASUREMENTS_WITHIN);
        }
        return followers.of(graph(query)).follower().look(run -> question.answer(run, query));
    }

    private Route asked(String word, Function<Query, Json> answer) {
        return route(
                word,
                (exchange, query) -> exchange.send(
                        200, "application/json", answer.apply(query).toString()));
    }

    private Route pushed(String word, Function<Query, Json> answer) {
        return route(word, (exchange, query) -> streams.add(query.key(word), () -> answer.apply(query), exchange));
    }

    private Route route(String word, Answering answering) {
        return new Route("/api/" + word, Route.Audience.TRUSTED, exchange -> {
            Query query = new Query(exchange.parameters());
            byte[] given = query.parameters().getOrDefault("key", "").getBytes(StandardCharsets.UTF_8);
            if (!MessageDigest.isEqual(given, key.getBytes(StandardCharsets.UTF_8))) {
                exchange.refuse(
                        403, "the key in this address is not that of the console; open the one that it has printed");
                return;
            }
            try {
                answering.answer(exchange, query);
            } catch (RuntimeException e) {
                Refusal refusal = Refusal.of(e);
                exchange.refuse(refusal.status(), refusal.message());
            }
        });
    }

    @Override
    public void close() {
        streams.close();
    }
}
