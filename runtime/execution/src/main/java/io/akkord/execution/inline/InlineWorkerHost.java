package io.akkord.execution.inline;

import io.akkord.api.Limit;
import io.akkord.api.Session;
import io.akkord.api.internal.RescheduleException;
import io.akkord.core.coordination.Permit;
import io.akkord.core.coordination.Precedence;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.coordination.CoordinationClient;
import io.akkord.execution.inline.worker.InlineWorker;
import io.akkord.execution.inline.worker.MayWait;
import io.akkord.execution.loop.LoopProcess;
import io.akkord.execution.value.ValueCodec;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Connects one worker process to the rest of its inline cluster. */
final class InlineWorkerHost implements InlineWorker.Host {
    /** Beyond this number, the waiting methods of a plain test session are replayed. */
    private static final int MOST_THREADS = 1000;

    final LoopProcess process;
    final InlineWorker worker;
    private final InlineCluster cluster;
    private final InlineClient client;
    private @Nullable CoordinationClient permits;

    InlineWorkerHost(InlineCluster cluster, LoopProcess process, int slots) {
        this.cluster = cluster;
        this.process = process;
        this.client = new InlineClient(cluster, process);
        this.worker = new InlineWorker(process, cluster.network, new InlineWorker.Setup(cluster.loader, slots, this));
    }

    @Override
    public Session outerSession(ValueCodec codec, ProgramCode program) {
        return InlineSession.forTask(client, codec);
    }

    @Override
    public Permit permit(List<Limit> limits, Precedence precedence, Runnable news) {
        if (permits == null) {
            permits = client.newCoordinationClient();
        }
        return permits.permit(limits, precedence, news);
    }

    @Override
    public boolean needsThread(TaskRow row, OperationSpec operation) {
        return cluster.isConcurrent()
                || cluster.loop.hasSleeperOnCaller()
                || (cluster.loop.isVirtual()
                        && cluster.loop.waitingThreads() < MOST_THREADS
                        && MayWait.of(operation, cluster.loader));
    }

    @Override
    public @Nullable Thread preferredThread(String graph) {
        return cluster.callers.get(graph);
    }

    @Override
    public void begins(TaskRow row, OperationSpec operation) {
        cluster.listener().begins(new ClusterListener.Attempt(process, row, operation));
    }

    @Override
    public void ends(TaskRow row, OperationSpec operation, @Nullable Throwable failure) throws RescheduleException {
        cluster.listener().ends(new ClusterListener.Attempt(process, row, operation), failure);
        if (!row.isGone() && cluster.lostCompletions().isLost(row, operation, () -> cluster.keyOf(row))) {
            cluster.loseAttempt(row);
            // The worker reports nothing, and the supervisor replaces the attempt before this pause is over.
            throw new RescheduleException(1);
        }
        if (failure != null && !cluster.isConcurrent() && !row.isGone() && !(failure instanceof RescheduleException)) {
            cluster.exceptions.add(row.graphId(), cluster.keyOf(row), failure);
        }
    }

    @Override
    public UUID randomUUID() {
        long version4 = (cluster.randomLong() & ~0xF000L) | 0x4000L;
        return new UUID(version4, (cluster.randomLong() >>> 2) | Long.MIN_VALUE);
    }
}
