package io.akkord.actors.index;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import io.akkord.api.GraphId;
import io.akkord.core.supervisor.host.HeldRequests;
import io.akkord.execution.clock.AwakeClock;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Carries held requests from a supervisor that stops to the graph's next actor on this node. Clients repeat what is lost. */
public final class RequestHandover implements Extension {

    private record Entry(HeldRequests requests, long sinceNanos) {}

    private final Map<GraphId, Entry> oldestFirst = new LinkedHashMap<>();

    private RequestHandover() {}

    public static RequestHandover get(ActorSystem<?> system) {
        return system.registerExtension(Id.INSTANCE);
    }

    public synchronized void leave(GraphId graph, HeldRequests requests) {
        oldestFirst.put(graph, new Entry(requests, AwakeClock.nanoTime()));
    }

    synchronized @Nullable HeldRequests take(GraphId graph) {
        Iterator<Entry> entries = oldestFirst.values().iterator();
        while (entries.hasNext()
                && AwakeClock.isOver(HeldRequests.LIFETIME, entries.next().sinceNanos())) {
            entries.remove();
        }
        Entry entry = oldestFirst.remove(graph);
        return entry == null ? null : entry.requests();
    }

    private static final class Id extends ExtensionId<RequestHandover> {

        private static final Id INSTANCE = new Id();

        @Override
        public RequestHandover createExtension(ActorSystem<?> system) {
            return new RequestHandover();
        }
    }
}
