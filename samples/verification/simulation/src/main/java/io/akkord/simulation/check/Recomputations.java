package io.akkord.simulation.check;

import io.akkord.simulation.check.SimTask.Kind;
import java.util.BitSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Tells the recomputations that a graph asks for itself from those that a loss causes. When a task returns an effect, the earlier results that the
 * effect reads run again to become durable, and so may their own inputs. Each is excused once.
 */
final class Recomputations {
    private final Tasks tasks;
    private final IntPredicate isDurable;
    private final int[] excused;
    private int forEffects;

    Recomputations(Tasks tasks, IntPredicate isDurable) {
        this.tasks = tasks;
        this.isDurable = isDurable;
        this.excused = new int[tasks.size()];
    }

    /** The tasks that a task returns follow it, up to the next one that returns tasks. */
    void completed(int task) {
        if (!grows(task)) {
            return;
        }
        BitSet needed = new BitSet();
        for (int added = task + 1; added < tasks.size() && !grows(added); added++) {
            if (tasks.kind(added) == Kind.EFFECT) {
                inputs(added).forEach(needed::set);
            }
        }
        for (int at = needed.length() - 1; at >= 0; at = needed.previousSetBit(at - 1)) {
            boolean mayRunAgain = at < task && !isDurable.test(at);
            if (mayRunAgain) {
                excused[at]++;
            }
            if (mayRunAgain || tasks.isExchange(at)) {
                inputs(at).forEach(needed::set);
            }
        }
    }

    void recomputed(int task) {
        if (excused[task] > 0) {
            excused[task]--;
            forEffects++;
        }
    }

    int forEffects() {
        return forEffects;
    }

    private boolean grows(int task) {
        return tasks.isPredictable() && tasks.operation(task).kind().grows();
    }

    private IntStream inputs(int task) {
        return IntStream.range(0, tasks.inputCount(task)).map(i -> tasks.input(task, i));
    }
}
