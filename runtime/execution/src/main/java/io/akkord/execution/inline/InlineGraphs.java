package io.akkord.execution.inline;

import io.akkord.api.GraphId;
import io.akkord.api.Session;
import io.akkord.api.StandingGraphs;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.coordination.CoordinationClient;
import io.akkord.execution.coordination.MemoryChannel;
import io.akkord.execution.operation.OperationResolver;
import io.akkord.execution.task.TaskBodies;
import io.akkord.execution.value.ValueCodec;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The graphs of one inline session, and what they share. It knows all that run or wait, all published and scattered values, and the
 * last hundred others. Safe for use by several threads.
 */
final class InlineGraphs {

    static final int REMEMBERED = 100;

    final Session session;
    final ValueCodec codec;
    final InlineClock clock;

    final InlineFaults faults;
    final CoordinationClient coordination = new CoordinationClient(InlineSession.NODE, new MemoryChannel());

    private final OperationResolver resolver;
    private final Map<GraphId, InlineGraph> all = new TreeMap<>();
    private final Set<GraphId> idle = new LinkedHashSet<>();

    InlineGraphs(Session session, ClassLoader loader, InlineClock clock, InlineFaults faults) {
        this.session = session;
        this.codec = new ValueCodec(AllowList.everything(), loader);
        this.resolver = new OperationResolver(AllowList.everything(), loader, codec);
        this.clock = clock;
        this.faults = faults;
    }

    TaskBodies newBodies() {
        return new TaskBodies(resolver, codec);
    }

    /**
     * The graph of this id, an empty one if there is none.
     *
     * @param runMillis when it was due, if it is a run of a schedule
     */
    synchronized InlineGraph findOrMake(GraphId id, boolean open, long runMillis) {
        return all.computeIfAbsent(id, absent -> new InlineGraph(id, this, open, runMillis));
    }

    synchronized Optional<InlineGraph> find(GraphId id) {
        return Optional.ofNullable(all.get(id));
    }

    /** In the order of their ids. */
    synchronized List<InlineGraph> all() {
        return List.copyOf(all.values());
    }

    /** A graph has run as far as it can. */
    synchronized void rests(InlineGraph graph, boolean waits) {
        String name = graph.id().value();
        if (waits) {
            all.putIfAbsent(graph.id(), graph);
            idle.remove(graph.id());
        } else if (graph.equals(all.get(graph.id()))
                && !StandingGraphs.stays(name)
                && !StandingGraphs.isScattered(name)) {
            idle.add(graph.id());
        }
        if (idle.size() > REMEMBERED) {
            forget(idle.iterator().next());
        }
    }

    synchronized void forget(GraphId id) {
        all.remove(id);
        idle.remove(id);
    }
}
