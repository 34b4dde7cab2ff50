package io.akkord.cluster.http.server;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hands each request to its route, or says why not. */
final class Router extends Handler.Abstract {
    private static final Logger LOG = LoggerFactory.getLogger(Router.class);

    private final Map<String, Route> routes = new TreeMap<>();

    Router(List<Route> all) {
        all.forEach(route -> routes.put(route.path(), route));
    }

    @Override
    public boolean handle(Request request, Response response, Callback done) throws IOException {
        Exchange exchange = new Exchange(request, response, done);
        Route route = routes.get(request.getHttpURI().getPath());
        if (route == null) {
            exchange.refuse(
                    404, "there is no such path; the available paths are " + String.join(", ", routes.keySet()));
        } else if (!methods(route).contains(request.getMethod())) {
            response.getHeaders().put("Allow", String.join(", ", methods(route)));
            exchange.refuse(405, route.path() + " requires the method " + route.method());
        } else if (route.method() == Route.Method.POST && !exchange.isFromOwnSite()) {
            exchange.refuse(403, route.path() + " accepts only application/json, and no cross-site requests");
        } else if (!admits(route, exchange, exchange.hasTls())) {
            exchange.refuse(
                    403,
                    route.path()
                            + (exchange.hasTls()
                                    ? " needs a client certificate of the cluster's authority; \"akkord certs\" creates one"
                                    : " is served without TLS only under the names localhost, 127.0.0.1 and [::1]"));
        } else {
            answer(route, exchange);
        }
        return true;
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
