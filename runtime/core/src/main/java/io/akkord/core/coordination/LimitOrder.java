package io.akkord.core.coordination;

import io.akkord.api.Limit;
import io.akkord.api.TaskOptions;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.growth.CallTable;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Which limits the bodies of one graph have held while they waited for tasks with other ones. A circle in that order can hang, however large
 * the limits are; it is refused whether it would this time or not, as Linux's lockdep does for locks. Rates are never held.
 */
public final class LimitOrder {

    private final Map<String, Set<String>> within = new HashMap<>();

    /** The names of the limits that a task holds while it runs. */
    public static List<String> held(TaskOptions options) {
        return options.limits().stream()
                .filter(limit -> limit.period().isZero())
                .map(Limit::name)
                .toList();
    }

    /** Why a task must not run, as the bodies that have called for it hold what it needs; empty if it may. */
    public Optional<String> refusal(CompiledGraph graph, CallTable calls, int task) {
        if (held(graph.options(task)).isEmpty()) {
            return Optional.empty();
        }
        for (int call = calls.of(task);
                call != CallTable.NONE && !calls.isSubmission(call);
                call = calls.of(calls.id(call).task())) {
            Optional<String> refusal = refusal(graph, calls.id(call).task(), graph.options(task));
            if (refusal.isPresent()) {
                return refusal;
            }
        }
        return Optional.empty();
    }

    /** Notes that a body waits for a task; why it must not, if so. */
    public Optional<String> refusal(CompiledGraph graph, int waiter, TaskOptions awaited) {
        for (String outer : held(graph.options(waiter))) {
            for (String inner : held(awaited)) {
                if (leadsTo(inner, outer, new HashSet<>())) {
                    return Optional.of("it needs limit \"" + inner + "\", and task " + graph.key(waiter)
                            + " waits for it while it holds "
                            + (inner.equals(outer)
                                    ? "that limit"
                                    : "\"" + outer + "\", which other tasks acquire in the opposite order")
                            + "; return the task from flatMap instead of waiting for it, or remove"
                            + " the limit from one of the tasks");
                }
                within.computeIfAbsent(outer, name -> new TreeSet<>()).add(inner);
            }
        }
        return Optional.empty();
    }

    private boolean leadsTo(String from, String to, Set<String> seen) {
        return from.equals(to)
                || (seen.add(from)
                        && within.getOrDefault(from, Set.of()).stream().anyMatch(next -> leadsTo(next, to, seen)));
    }
}
