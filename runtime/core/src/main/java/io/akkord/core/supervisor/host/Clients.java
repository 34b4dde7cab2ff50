package io.akkord.core.supervisor.host;

import io.akkord.api.GraphStatus;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.Recipient;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** The clients that watch a graph or wait for its results. They repeat their requests for as long as they live. */
final class Clients {

    /** A client that has not repeated its question for this long is gone. */
    private static final long GONE_NANOS = HeldRequests.LIFETIME.toNanos();

    private final Map<Recipient<ClientReply>, Long> watchers = new LinkedHashMap<>();
    private final Map<String, Map<Recipient<ClientReply>, Long>> waiting = new LinkedHashMap<>();
    private @Nullable GraphStatus lastPublished;

    void watch(Recipient<ClientReply> client, long nowNanos) {
        watchers.put(client, nowNanos);
    }

    void await(String key, Recipient<ClientReply> client, long nowNanos) {
        waiting.computeIfAbsent(key, k -> new LinkedHashMap<>()).put(client, nowNanos);
    }

    /** Tells the watchers if anything has changed. */
    void publish(GraphStatus status, long nowNanos, SupervisorHost host) {
        if (status.equals(lastPublished)) {
            return;
        }
        lastPublished = status;
        watchers.values().removeIf(since -> nowNanos - since > GONE_NANOS);
        watchers.keySet().forEach(client -> host.reply(client, new ClientReply.Status(status)));
    }

    /** Tries every waiting client again; {@code answer} says whether it was served. */
    void retry(BiPredicate<String, Recipient<ClientReply>> answer, long nowNanos) {
        for (Iterator<Map.Entry<String, Map<Recipient<ClientReply>, Long>>> each =
                        waiting.entrySet().iterator();
                each.hasNext(); ) {
            Map.Entry<String, Map<Recipient<ClientReply>, Long>> entry = each.next();
            entry.getValue().values().removeIf(since -> nowNanos - since > GONE_NANOS);
            if (isServed(entry.getKey(), entry.getValue(), answer)) {
                each.remove();
            }
        }
    }

    /** If one cannot be served, none who waits for the same key can. */
    private static boolean isServed(
            String key, Map<Recipient<ClientReply>, Long> clients, BiPredicate<String, Recipient<ClientReply>> answer) {
        for (Recipient<ClientReply> client : clients.keySet()) {
            if (!answer.test(key, client)) {
                return false;
            }
        }
        return true;
    }

    boolean hasWatchers() {
        return !watchers.isEmpty();
    }

    boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    HeldRequests held(long nowNanos) {
        return new HeldRequests(waiting, nowNanos);
    }
}
