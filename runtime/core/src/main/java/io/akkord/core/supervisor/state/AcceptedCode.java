package io.akkord.core.supervisor.state;

import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.supervisor.event.GraphEvent;
import java.util.Map;
import java.util.TreeMap;

/** Code that was accepted in place of what the graph was submitted with; part of the truth. Mostly none. */
final class AcceptedCode {

    private final TreeMap<Integer, Long> fingerprints = new TreeMap<>();
    private String replacement = "";

    void accept(CompiledGraph graph, GraphEvent.CodeAccepted event) {
        for (int i = 0; i < event.operations().length; i++) {
            accept(graph, event.operations()[i], event.fingerprints()[i]);
        }
    }

    void accept(CompiledGraph graph, int operation, long fingerprint) {
        fingerprints.put(operation, fingerprint);
        graph.acceptCode(operation, fingerprint);
    }

    void replace(CompiledGraph graph, String hash) {
        replacement = hash;
        graph.replaceCode(hash);
    }

    /** The hash of the sent code that has replaced the submitted one; empty if none has. */
    String replacement() {
        return replacement;
    }

    /** By row of the operation table. */
    Map<Integer, Long> all() {
        return fingerprints;
    }
}
