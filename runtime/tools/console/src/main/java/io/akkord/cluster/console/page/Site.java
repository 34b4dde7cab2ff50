package io.akkord.cluster.console.page;

import io.akkord.api.GraphRejectedException;
import io.akkord.api.internal.DaemonThreads;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.console.run.Followers;
import io.akkord.cluster.console.run.GraphSource;
import io.akkord.cluster.console.run.Run;
import io.akkord.cluster.http.ConsoleRoutes;
import io.akkord.cluster.http.server.Exchange;
import io.akkord.cluster.http.server.Route;
import io.akkord.persistence.chain.Damage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** The page, which holds no data, and the answers to it, which need a {@linkplain SignIn credential}. */
public final class Site implements ConsoleRoutes {
    /** The heap of a console in a process that has other work. */
    public static final long GUEST_BYTES = Runtime.getRuntime().maxMemory() / 8;

    static final Duration MEASUREMENTS_WITHIN = Duration.ofSeconds(1);

    private static final Duration OFTEN = Duration.ofMillis(500);
    private static final Duration EACH_SECOND = Duration.ofSeconds(1);
    private static final Duration SELDOM = Duration.ofSeconds(2);

    private interface Answering {
        void answer(Exchange exchange, Query query, SignIn.Visitor visitor) throws IOException;
    }

    private final GraphSource source;
    private final Optional<Path> images;
    private final Followers followers;
    private final SignIn signIn;
    private final Streams streams = new Streams();

    /**
     * @param mostBytes of the heap, for the graphs that are looked at
     * @param keyHasFullAccess whether the key may also read values and logs, and act as the source's session may
     */
    public Site(GraphSource source, Optional<Path> images, long mostBytes, boolean keyHasFullAccess) {
        this.source = source;
        this.images = images;
        this.followers = new Followers(source, mostBytes);
        this.signIn = new SignIn(source, keyHasFullAccess);
    }

    /** A console in a process that has other work. */
    public static Site asGuest(GraphSource source, Optional<Path> images) {
        return new Site(source, images, GUEST_BYTES, false);
    }

    @Override
    public String entry() {
        return "/?key=" + signIn.key();
    }

    @Override
    public List<Route> routes() {
        Activity activity = new Activity(source);
        List<Route> routes = new ArrayList<>(List.of(
                new Route(
                        "/",
                        Route.Audience.BROWSERS,
                        exchange -> exchange.send(200, "text/html; charset=utf-8", Page.served())),
                get("visitor", (exchange, query, visitor) -> send(exchange, json(visitor))),
                get("graphs", pushed(SELDOM, query -> Search.page(source, query))),
                get("streams", pushed(SELDOM, new StreamViews(source)::answer)),
                get("running", pushed(EACH_SECOND, query -> activity.running())),
                get("pools", pushed(SELDOM, query -> activity.pools())),
                get("activity", pushed(EACH_SECOND, activity::ofGraph)),
                get("nodes", pushed(EACH_SECOND, query -> Json.object().put("nodes", source.nodes()))),
                get(
                        "cluster",
                        pushed(
                                OFTEN,
                                query -> Measurements.cluster(source.measured().all(MEASUREMENTS_WITHIN)))),
                get("version", pushed(OFTEN, query -> Json.object().put("version", source.version(query.graph())))),
                get(
                        "images",
                        pushed(
                                OFTEN,
                                query -> Json.object()
                                        .put(
                                                "images",
                                                images.map(Gallery::newest).orElse(List.of())))),
                get("run", asked(this::run)),
                get("log", restricted(pushed(EACH_SECOND, activity::log))),
                get(
                        "values",
                        restricted(asked(query ->
                                look(query, run -> Values.of(run, query)).fetch(source)))),
                get(
                        "matches",
                        restricted((exchange, query, visitor) ->
                                sendLater(exchange, () -> Search.matches(source, query)))),
                route(Route.Method.POST, "act", restricted((exchange, query, visitor) -> act(exchange, visitor)))));
        for (Question question : Question.values()) {
            routes.add(get(question.word(), asked(query -> answer(question, query))));
        }
        return routes;
    }

    private Json json(SignIn.Visitor visitor) {
        Json json = Json.object().put("live", source.isLive()).put("hasFullAccess", visitor.hasFullAccess());
        visitor.pass()
                .ifPresent(pass -> json.put("user", pass.name())
                        .put("right", visitor.right().word()));
        return json;
    }

    private void act(Exchange exchange, SignIn.Visitor visitor) throws IOException {
        ActionRequest request = ActionRequest.parse(exchange.body(ActionRequest.MOST_BYTES));
        sendLater(exchange, () -> request.carryOut(signIn.sessionOf(visitor)));
    }

    private Json run(Query query) {
        Followers.Sight sight = followers.of(query.graph());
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
        return look(query, run -> question.answer(run, query));
    }

    private <T> T look(Query query, Function<Run, T> question) {
        return followers.of(query.graph()).follower().look(question);
    }

    private static Answering asked(Function<Query, Json> answer) {
        return (exchange, query, visitor) -> send(exchange, answer.apply(query));
    }

    private Answering pushed(Duration pause, Function<Query, Json> answer) {
        return (exchange, query, visitor) -> streams.add(new Streams.Subject(answer, query, pause), exchange);
    }

    private static Answering restricted(Answering answering) {
        return (exchange, query, visitor) -> {
            if (!visitor.hasFullAccess()) {
                throw new GraphRejectedException(
                        "the key does not grant access to values, logs or actions; sign in with a token,"
                                + " or run: akkord console --full-access");
            }
            answering.answer(exchange, query, visitor);
        };
    }

    private Route get(String word, Answering answering) {
        return route(Route.Method.GET, word, answering);
    }

    private Route route(Route.Method method, String word, Answering answering) {
        return new Route(
                method,
                "/api/" + word,
                Route.Audience.BROWSERS,
                exchange -> orRefuse(
                        exchange, own -> answering.answer(own, new Query(own.parameters()), signIn.visitor(own))));
    }

    private static void orRefuse(Exchange exchange, Route.Handler handler) throws IOException {
        try {
            handler.answer(exchange);
        } catch (RuntimeException e) {
            Refusal refusal = Refusal.of(e);
            exchange.refuse(refusal.status(), refusal.message());
        }
    }

    private static void send(Exchange exchange, Json answer) throws IOException {
        exchange.send(200, "application/json", answer.toString());
    }

    /** For work that the time limit of the server must not break off. */
    private static void sendLater(Exchange exchange, Supplier<Json> work) {
        DaemonThreads.start("akkord-console", () -> {
            try {
                orRefuse(exchange, own -> send(own, work.get()));
            } catch (IOException gone) {
                // The page was closed.
            }
        });
    }

    @Override
    public void close() {
        streams.close();
    }
}
