package io.akkord.core.supervisor.state;

import io.akkord.core.collection.IntList;
import io.akkord.core.graph.growth.FailureReach;
import io.akkord.core.message.Failure;
import java.util.ArrayList;
import java.util.List;

/**
 * What followed from applied facts and is to be acted on once they are recorded. Not part of the truth: a new life finds
 * the same by comparing the truth with what the workers have.
 */
public final class PendingReleases {

    /** Takes two ints. */
    public interface PairConsumer {
        void accept(int first, int second);
    }

    /** A failure with the choices that it has reached. */
    public record Reached(Failure failure, FailureReach choices) {}

    private final IntList released = new IntList();
    private final IntList releasedFrom = new IntList();
    private final IntList stopped = new IntList();
    private final IntList stoppedAt = new IntList();
    private final IntList irreplaceable = new IntList();
    private final IntList advanced = new IntList();
    private final IntList offered = new IntList();
    private final List<Reached> reached = new ArrayList<>();

    /** Nobody needs the result that a worker holds. */
    void release(int task, int holder) {
        released.add(task);
        releasedFrom.add(holder);
    }

    /** The attempt that a worker has is not wanted any more. */
    void stop(int task, int worker) {
        stopped.add(task);
        stoppedAt.add(worker);
    }

    /** The result of an impure task is gone although it is needed. */
    void miss(int task) {
        irreplaceable.add(task);
    }

    /** A call may have its answer, or have lost its caller. */
    void advance(int call) {
        advanced.add(call);
    }

    /** A task may have ended that choices read. */
    void offer(int task) {
        offered.add(task);
    }

    /** A failure has reached open choices. */
    void reach(Reached failure) {
        reached.add(failure);
    }

    /** Takes the tasks that were offered to choices since this was asked last, in their order. */
    public int[] drainOffered() {
        return offered.drain();
    }

    /** Takes the failures that have reached choices since this was asked last. */
    public List<Reached> drainReached() {
        List<Reached> all = List.copyOf(reached);
        reached.clear();
        return all;
    }

    /** Takes the results to be released since the last call: (task, holder). */
    public void drainReleased(PairConsumer consumer) {
        drain(released, releasedFrom, consumer);
    }

    /** Takes the attempts to be stopped since the last call: (task, worker). */
    public void drainStopped(PairConsumer consumer) {
        drain(stopped, stoppedAt, consumer);
    }

    /** Takes the impure tasks whose results were missed since the last call. */
    public int[] drainIrreplaceable() {
        return irreplaceable.drain();
    }

    /** Takes the calls that may have got their answers since this was asked last. */
    public int[] drainAdvanced() {
        return advanced.drain();
    }

    public void clear() {
        released.clear();
        releasedFrom.clear();
        stopped.clear();
        stoppedAt.clear();
        irreplaceable.clear();
        advanced.clear();
        offered.clear();
        reached.clear();
    }

    private static void drain(IntList firsts, IntList seconds, PairConsumer consumer) {
        for (int i = 0; i < firsts.size(); i++) {
            consumer.accept(firsts.get(i), seconds.get(i));
        }
        firsts.clear();
        seconds.clear();
    }
}
