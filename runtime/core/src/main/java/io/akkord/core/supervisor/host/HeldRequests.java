package io.akkord.core.supervisor.host;

import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The requests for results that a graph could not answer before it was passivated in the queue. Their repetitions need no supervisor,
 * because no result appears until the graph is woken. One thread at a time may use it.
 */
public final class HeldRequests {

    /** Clients that have repeated no request for this long are gone. */
    public static final Duration LIFETIME = Duration.ofSeconds(25);

    /** By then a client has replaced its request with another. */
    private static final long REPLACED_NANOS = 10_000_000_000L;

    private final Set<String> keys;
    private final Map<GraphCommand.GetResult, Long> arrivals = new LinkedHashMap<>(2);
    private long prunedNanos;

    HeldRequests(Map<String, Map<Recipient<ClientReply>, Long>> byKey, long nowNanos) {
        keys = Set.copyOf(byKey.keySet());
        byKey.forEach((key, clients) ->
                clients.forEach((client, since) -> arrivals.put(new GraphCommand.GetResult(key, client), since)));
        prune(nowNanos);
    }

    /** Whether the command asks for a result that is known to be pending. */
    public boolean covers(GraphCommand command) {
        return command instanceof GraphCommand.GetResult get && keys.contains(get.key());
    }

    public void add(GraphCommand.GetResult request, long nowNanos) {
        if (nowNanos - prunedNanos >= REPLACED_NANOS) {
            prune(nowNanos);
        }
        arrivals.put(request, nowNanos);
    }

    private void prune(long nowNanos) {
        prunedNanos = nowNanos;
        arrivals.values().removeIf(since -> nowNanos - since > REPLACED_NANOS);
    }

    /** Returns what the graph's next supervisor must receive. */
    public List<GraphCommand> all(long nowNanos) {
        prune(nowNanos);
        return List.copyOf(arrivals.keySet());
    }
}
