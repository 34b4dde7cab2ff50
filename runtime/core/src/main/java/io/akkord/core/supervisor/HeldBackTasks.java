package io.akkord.core.supervisor;

import io.akkord.api.Limit;
import io.akkord.core.supervisor.state.GraphView;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The tasks that wait for their limits on workers: they lend their credit, so that the rest of the graph goes on. */
final class HeldBackTasks {

    private record Attempt(int task, int worker, int number) {}

    private final GraphView state;
    private final WorkerSessions sessions;
    private Set<Attempt> lent = Set.of();

    HeldBackTasks(GraphView state, WorkerSessions sessions) {
        this.state = state;
        this.sessions = sessions;
    }

    void lend(Dispatcher dispatcher) {
        Set<Attempt> now = reported();
        for (Attempt before : lent) {
            if (!now.contains(before) && !waitsForCall(before)) {
                dispatcher.setWaiting(before.task(), before.worker(), false);
            }
        }
        now.forEach(attempt -> dispatcher.setWaiting(attempt.task(), attempt.worker(), true));
        lent = now;
    }

    private boolean waitsForCall(Attempt attempt) {
        WorkerSession session = sessions.get(attempt.worker());
        return session != null && session.waitsFor.containsKey(attempt.task());
    }

    private Set<Attempt> reported() {
        Set<Attempt> all = new LinkedHashSet<>();
        for (WorkerSession session : sessions.used()) {
            for (int i = 0; i < session.heldBack.tasks().length; i++) {
                all.add(new Attempt(
                        session.heldBack.tasks()[i],
                        session.worker,
                        session.heldBack.attempts()[i]));
            }
        }
        all.removeIf(each ->
                each.task() >= state.tasks().count() || state.attemptAt(each.task(), each.worker()) != each.number());
        return all;
    }

    Optional<String> message() {
        return reported().stream()
                .findFirst()
                .map(first -> "task " + state.graph().key(first.task()) + " waits for "
                        + state.graph().options(first.task()).limits().stream()
                                .map(Limit::toString)
                                .collect(Collectors.joining(" and ")));
    }
}
