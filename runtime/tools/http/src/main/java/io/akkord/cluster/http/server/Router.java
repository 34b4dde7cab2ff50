package io.akkord.cluster.http.server;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsExchange;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hands each request to its route, or says why not. */
final class Router implements HttpHandler {
    private static final Logger LOG = LoggerFactory.getLogger(Router.class);

    private final Map<String, Route> routes = new TreeMap<>();

    Router(List<Route> all) {
        all.forEach(route -> routes.put(route.path(), route));
    }

    @Override
    public void handle(HttpExchange request) throws IOException {
        Exchange exchange = new Exchange(request);
        Route route = routes.get(request.getRequestURI().getPath());
        if (route == null) {
            exchange.refuse(
                    404, "there is no such path; the available paths are " + String.join(", ", routes.keySet()));
        } else if (!methods(route).contains(request.getRequestMethod())) {
            request.getResponseHeaders().set("Allow", String.join(", ", methods(route)));
            exchange.refuse(405, route.path() + " requires the method " + route.method());
        } else if (route.method() == Route.Method.POST && !exchange.isFromOwnSite()) {
            exchange.refuse(403, route.path() + " accepts only application/json, and no cross-site requests");
        } else if (!admits(route, exchange, request instanceof HttpsExchange)) {
            exchange.refuse(
                    403,
                    route.path()
                            + (request instanceof HttpsExchange
                                    ? " needs a client certificate of the cluster's authority; \"akkord certs\" creates one"
                                    : " is served without TLS only under the names localhost, 127.0.0.1 and [::1]"));
        } else {
            answer(route, exchange);
        }
    }

    private static List<String> methods(Route route) {
        return route.method() == Route.Method.GET ? List.of("GET", "HEAD") : List.of("POST");
    }

    private static boolean admits(Route route, Exchange exchange, boolean hasTls) {
        return switch (route.audience()) {
            case ANYBODY -> true;
            case BROWSERS -> hasTls || exchange.isTrusted();
            case TRUSTED -> exchange.isTrusted();
        };
    }

    private static void answer(Route route, Exchange exchange) throws IOException {
        try {
            route.handler().answer(exchange);
        } catch (RuntimeException e) {
            LOG.error("{} could not be answered", route.path(), e);
            exchange.refuse(500, route.path() + " has failed; the log of the node says why");
        }
    }
}
