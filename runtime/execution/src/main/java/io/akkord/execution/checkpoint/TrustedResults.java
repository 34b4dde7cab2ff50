package io.akkord.execution.checkpoint;

import io.akkord.api.GraphId;
import io.akkord.core.await.Given;
import io.akkord.core.message.ToWorker;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The stored results that a worker may read. After lost commits, a late attempt of a former branch can put its result in the
 * place of another task's, and no store can prevent that atomically. Safe for use by several threads.
 */
public final class TrustedResults {
    /** @param digests of the recorded results that other branches have computed */
    private record Branch(long id, Map<Integer, Integer> digests) {}

    private final Map<String, Branch> graphs = new ConcurrentHashMap<>();

    /** Takes a message of a graph's supervisor. */
    public void heard(String graph, ToWorker message) {
        if (message instanceof ToWorker.OpenBranch open && open.branch() != 0) {
            graphs.compute(
                    graph,
                    (id, known) -> known != null && known.id() == open.branch()
                            ? known
                            : new Branch(open.branch(), new ConcurrentHashMap<>()));
        } else if (message instanceof ToWorker.RecordedDigests recorded) {
            Branch branch = graphs.get(graph);
            for (int i = 0; branch != null && i < recorded.tasks().length; i++) {
                branch.digests().put(recorded.tasks()[i], recorded.digests()[i]);
            }
        }
    }

    public void forget(String graph) {
        graphs.remove(graph);
    }

    /** The values that a graph was given are no results of attempts. */
    boolean admits(GraphId graph, int number, CheckpointHeader header) {
        Branch branch = graphs.get(graph.value());
        return branch == null
                || number >= Given.FIRST_STORED
                || header.isOfBranch(branch.id())
                || Integer.valueOf(header.digest()).equals(branch.digests().get(number));
    }
}
