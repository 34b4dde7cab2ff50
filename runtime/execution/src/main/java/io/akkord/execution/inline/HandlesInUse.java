package io.akkord.execution.inline;

import io.akkord.api.GraphId;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Knows the graphs whose handles a program can still reach, so that their results outlast the short retention of an inline cluster. */
final class HandlesInUse {
    private static final class Use extends WeakReference<Object> {
        final String graph;

        Use(Object holder, String graph, ReferenceQueue<Object> queue) {
            super(holder, queue);
            this.graph = graph;
        }
    }

    private final Map<String, Set<Use>> uses = new HashMap<>();
    private final ReferenceQueue<Object> unreachable = new ReferenceQueue<>();

    /** Handles and futures all refer to the id object with which their graph was submitted. */
    synchronized void add(GraphId id) {
        uses.computeIfAbsent(id.value(), graph -> new HashSet<>()).add(new Use(id, id.value(), unreachable));
    }

    synchronized boolean contains(String graph) {
        while (unreachable.poll() instanceof Use ended) {
            uses.computeIfPresent(ended.graph, (same, left) -> left.remove(ended) && left.isEmpty() ? null : left);
        }
        return uses.containsKey(graph);
    }
}
