package io.akkord.simulation.check;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.core.graph.CallId;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What holds in a journal for the calls of bodies. */
final class CallRules {

    private final Tasks tasks;
    private final Set<CallId> recorded = new HashSet<>();

    /** By caller, how many calls are recorded. */
    private final Map<Integer, Integer> counts = new HashMap<>();
    /** Answers that nobody waits for any more. */
    private final BitSet unwanted = new BitSet();

    CallRules(Tasks tasks) {
        this.tasks = tasks;
    }

    void called(CallId call) {
        require(Invariant.RECORDED_ONCE, recorded.add(call), () -> call + " is recorded twice");
        int count = counts.merge(call.task(), 1, Integer::sum);
        require(
                Invariant.RECORDED_ONCE,
                !tasks.isPredictable() || count <= tasks.calls(call.task()).size(),
                () -> call + " repeats a call that is recorded");
    }

    void completed(int task) {
        List<Tasks.Call> calls = tasks.calls(task);
        for (int nth = 0; nth < calls.size(); nth++) {
            int id = nth;
            if (calls.get(nth).manner().isSubmission()) {
                require(
                        Invariant.SUBMITTED_BEFORE_END,
                        counts.getOrDefault(task, 0) > nth,
                        () -> "task " + task + " is recorded before its call " + id);
            } else {
                unwanted.set(calls.get(nth).answer());
            }
        }
    }

    /** A task is dispatched for the first time. */
    void begun(int task) {
        require(
                Invariant.CALLS_END_WITH_CALLER,
                !unwanted.get(task),
                () -> "task " + task + " begins after its caller's end");
    }
}
