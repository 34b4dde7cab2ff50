package io.akkord.cluster.http.health;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.akkord.cluster.http.server.Exchange;
import io.akkord.cluster.monitor.NodeStatus;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** Answers probes with 200 or 503. Reasons name paths and addresses, so only those who are trusted get them. */
public final class HealthRoutes {
    private final NodeStatus vitals;
    private final Readiness readiness;

    public HealthRoutes(NodeStatus vitals, Readiness readiness) {
        this.vitals = vitals;
        this.readiness = readiness;
    }

    /** Asks nobody: a restart is no cure for what is wrong elsewhere. */
    public void live(Exchange exchange) throws IOException {
        Optional<String> end = vitals.end();
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("live", end.isEmpty());
        end.filter(why -> exchange.isTrusted()).ifPresent(why -> body.put("reason", why));
        send(exchange, end.isEmpty(), body);
    }

    public void ready(Exchange exchange) throws IOException {
        Map<Readiness.Check, String> failing = readiness.failing();
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("ready", failing.isEmpty());
        ArrayNode names = body.putArray("failing");
        failing.keySet().forEach(check -> names.add(check.word()));
        if (!failing.isEmpty() && exchange.isTrusted()) {
            ObjectNode reasons = body.putObject("reasons");
            failing.forEach((check, why) -> reasons.put(check.word(), why));
        }
        send(exchange, failing.isEmpty(), body);
    }

    private static void send(Exchange exchange, boolean well, ObjectNode body) throws IOException {
        exchange.send(well ? 200 : 503, "application/json", body + "\n");
    }
}
