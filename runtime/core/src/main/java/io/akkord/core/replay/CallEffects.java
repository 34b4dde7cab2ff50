package io.akkord.core.replay;

import io.akkord.core.await.WaitTable;
import io.akkord.core.collection.IntList;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.growth.CallHeader;
import io.akkord.core.graph.growth.CallTable;
import java.util.function.IntPredicate;

/** Tells what the calls of a graph have done that the outside can see. */
public record CallEffects(CompiledGraph graph, CallTable calls, WaitTable waits, Progress progress) {

    /** How far the tasks of the graph have come. */
    public interface Progress {

        /** Whether the task has completed, has failed by itself, or is an effect that a worker was given. */
        boolean hasRun(int task);

        /** Whether the task has failed, was cancelled or was skipped. */
        boolean isHalted(int task);
    }

    /**
     * Whether a replay must repeat a call: it has run an effect or may still run one, has taken a signal, has passed on the failure of an earlier call, or is
     * the marker of an action. The calls that its tasks have made count too.
     */
    public boolean isBinding(int call) {
        return calls.is(call, CallHeader.Role.SETTLE) || hasTask(call, this::binds);
    }

    /** Whether a call waits, or has waited, for a time, a signal, another graph or a submission. */
    public boolean isWait(int call) {
        return calls.is(call, CallHeader.Role.AWAIT) || hasTask(call, waits::awaits);
    }

    private boolean hasTask(int call, IntPredicate condition) {
        IntList open = new IntList();
        open.add(call);
        while (!open.isEmpty()) {
            for (int task : calls.tasks(open.removeLast()).toArray()) {
                if (condition.test(task)) {
                    return true;
                }
                calls.by(task).forEach(open::add);
            }
        }
        return false;
    }

    private boolean binds(int task) {
        return Markers.isAction(graph.operation(task))
                || (graph.operation(task).kind() == OperationSpec.Kind.REUSE && graph.inputCount(task) == 0)
                || waits.holdsSignal(task)
                || (graph.options(task).effect() && (progress.hasRun(task) || !progress.isHalted(task)));
    }

    /** Whether a wait of a call has run and has returned its signal since, which the call would then deliver a second time. */
    public boolean hasReturnedValue(int call) {
        return calls.tasks(call)
                .anyMatch(task -> progress.hasRun(task)
                        && !progress.isHalted(task)
                        && waits.awaitsSignal(task)
                        && !waits.hasTaken(task));
    }

    public boolean waitsForSignals(int call) {
        return calls.tasks(call).anyMatch(waits::awaitsSignal);
    }

    /** The waits of a call that has ended without a value whose signals no operation has received, the latest first. */
    public int[] undelivered(int call) {
        return calls.tasks(call)
                .filter(task -> waits.holdsSignal(task) && !isDelivered(task))
                .map(task -> -task)
                .sorted()
                .map(task -> -task)
                .toArray();
    }

    /** Whether a task only lets its input stand for its result, so that its readers read that input themselves. */
    boolean standsAside(int task) {
        OperationSpec.Kind kind = graph.operation(task).kind();
        return kind.chooses() && kind.grows();
    }

    /** A list, an exchange and a choice only pass a value on. */
    private boolean isDelivered(int task) {
        for (int edge = graph.firstDependent(task); edge >= 0; edge = graph.nextDependent(edge)) {
            int reader = graph.dependent(edge);
            OperationSpec.Kind kind = graph.operation(reader).kind();
            boolean passesOn =
                    kind == OperationSpec.Kind.GATHER || kind == OperationSpec.Kind.EXCHANGE || kind.chooses();
            if (progress.hasRun(reader) && (!passesOn || isDelivered(reader))) {
                return true;
            }
        }
        return false;
    }
}
