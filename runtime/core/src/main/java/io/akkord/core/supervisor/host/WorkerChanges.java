package io.akkord.core.supervisor.host;

import io.akkord.core.link.TickPace;
import io.akkord.core.liveness.Roster;
import io.akkord.core.liveness.WorkerRotation;
import io.akkord.core.supervisor.GraphScheduler;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Tells the scheduler which workers have joined, left or died. */
final class WorkerChanges {
    /** After this time a new supervisor no longer waits for any worker that the journal names. */
    private static final long TICKS_OF_WAITING = 30L * TickPace.TICKS_A_SECOND;

    private final GraphContext graph;
    private final GraphScheduler scheduler;
    private final WorkerAccess access;
    private boolean isListening;
    private long toldVersion = -1;
    private long checkedTick = -1;
    private OptionalLong turn = OptionalLong.empty();

    WorkerChanges(GraphContext graph) {
        this.graph = graph;
        this.scheduler = graph.scheduler();
        this.access = graph.host().workers();
        scheduler
                .balancer()
                .connect(
                        access.loads(),
                        graph.id().value(),
                        () -> graph.host().self().tell(new SupervisorMessage.Action(graph::requestDecision)));
    }

    /** From now on each change is followed by a decision. */
    void listen() {
        if (!isListening) {
            isListening = true;
            access.onChange(new SupervisorMessage.Action(graph::requestDecision));
        }
    }

    void graphEnded() {
        turn.ifPresent(access.rotation()::end);
    }

    boolean needsDecision() {
        Roster now = access.roster();
        return now.version() != toldVersion || !now.leaving().isEmpty() || scheduler.mayUseFreeSlot(graph.nanos());
    }

    void beforeDecision(long tick) {
        Roster now = access.roster();
        if (now.version() != toldVersion) {
            tell(now);
        }
        if (scheduler.isSubmitted() && !scheduler.isEnded() && tick <= TICKS_OF_WAITING && tick != checkedTick) {
            checkedTick = tick;
            List<String> missing = scheduler.missingWorkers();
            if (!missing.isEmpty()) {
                scheduler.knownDead(missing.stream().filter(access::isKnownDead).collect(Collectors.toSet()));
            }
        }
    }

    private void tell(Roster now) {
        String id = graph.id().value();
        toldVersion = now.version();
        scheduler.died(
                now.deaths().isEmpty()
                        ? List.of()
                        : now.deaths().stream().map(death -> death.of(id)).toList());
        if (turn.isEmpty() && !scheduler.isEnded()) {
            turn = OptionalLong.of(access.rotation().begin());
        }
        scheduler.workers(WorkerRotation.order(now.workers(), turn.orElse(0)));
        scheduler.leaving(now.leaving());
        scheduler.stuck(
                now.stuck().isEmpty()
                        ? List.of()
                        : now.stuck().stream()
                                .filter(body -> body.graph().equals(id))
                                .toList());
    }
}
