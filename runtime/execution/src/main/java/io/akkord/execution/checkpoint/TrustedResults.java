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
        switch (message) {
            case ToWorker.OpenBranch(var _, var branch, var _)
            when branch != 0 ->
                graphs.compute(
                        graph,
                        (id, known) -> known != null && known.id() == branch
                                ? known
                                : new Branch(branch, new ConcurrentHashMap<>()));
            case ToWorker.RecordedDigests(var tasks, var digests) -> {
                Branch branch = graphs.get(graph);
                for (int i = 0; branch != null && i < tasks.length; i++) {
                    branch.digests().put(tasks[i], digests[i]);
                }
            }
            case ToWorker.OpenGraph _,
                    ToWorker.DefineOperations _,
                    ToWorker.DefineOptions _,
                    ToWorker.DefineWorkers _,
                    ToWorker.Dispatch _,
                    ToWorker.MoveInputs _,
                    ToWorker.SupplyInputs _,
                    ToWorker.Release _,
                    ToWorker.Cancel _,
                    ToWorker.Retract _,
                    ToWorker.HandBack _,
                    ToWorker.KeepResults _,
                    ToWorker.MayLeave _,
                    ToWorker.RemainingWork _,
                    ToWorker.Recorded _,
                    ToWorker.CloseGraph _,
                    ToWorker.Answer _,
                    ToWorker.EarlierTries _,
                    ToWorker.Recall _,
                    ToWorker.DefineExchange _,
                    ToWorker.ForgetExchange _,
                    ToWorker.FetchInputs _,
                    ToWorker.Unwanted _,
                    ToWorker.Yield _,
                    ToWorker.ReportRetries _,
                    ToWorker.OpenBranch _ -> {}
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
