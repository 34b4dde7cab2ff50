package io.akkord.simulation.check;

import static io.akkord.simulation.check.Checks.require;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;

/** What every result must be: the graph computed one task after the other, with the impure results as they were recorded. */
public final class Oracle {

    private final Tasks tasks;
    private final Map<Long, Long> impureRuns = new HashMap<>();
    private final BitSet known = new BitSet();
    private final long[] numbers;

    public Oracle(Tasks tasks) {
        this.tasks = tasks;
        this.numbers = new long[tasks.size()];
    }

    private static long run(int task, int digest) {
        return (long) task << 32 | (digest & 0xFFFFFFFFL);
    }

    /** An impure body has made a value; it counts if it is recorded. */
    public void impureRan(int task, Value value) {
        impureRuns.put(run(task, value.digest()), value.number());
    }

    /** Forgets what was expected of other tasks, which may have followed from completions that were never committed. */
    void keepOnly(IntPredicate recorded) {
        known.stream().filter(recorded.negate()).boxed().toList().forEach(known::clear);
    }

    /** The journal has the completion of an impure task, or its process holds it. */
    void impureRecorded(int task, int digest) {
        Long number = impureRuns.get(run(task, digest));
        require(
                Invariant.IMPURE_IS_ONCE,
                number != null,
                () -> "impure task " + task + " was recorded with a result that no run made");
        know(task, number == null ? 0 : number);
    }

    private void know(int task, long number) {
        numbers[task] = number;
        known.set(task);
    }

    /** The number that the task's result must have. */
    public long expected(int task) {
        if (!known.get(task)) {
            know(task, compute(task));
        }
        return numbers[task];
    }

    private long compute(int task) {
        require(
                Invariant.IMPURE_IS_ONCE,
                !tasks.kind(task).isImpure(),
                () -> "the result of impure task " + task + " was read before it was recorded");
        long number = Value.begin(tasks, task, 0);
        for (Tasks.Read read : tasks.reads(task)) {
            number = Value.mix(number, expected(read.task()));
        }
        for (Tasks.Call call : tasks.calls(task)) {
            if (call.manner().isRead()) {
                number = Value.mix(number, expected(call.answer()));
            }
        }
        return number;
    }
}
