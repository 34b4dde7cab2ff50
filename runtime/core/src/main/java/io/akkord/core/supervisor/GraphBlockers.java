package io.akkord.core.supervisor;

import io.akkord.api.GraphStatus;
import io.akkord.core.admin.Condition;
import io.akkord.core.attribute.AttributeKeys;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import java.util.Optional;

/** Finds what blocks a graph. If there are several causes, it finds the one that has to be removed first. */
record GraphBlockers(
        GraphView state,
        StallReason stall,
        MissingWorkers missing,
        ChangedCode changedCode,
        Divergences divergences,
        BlockingEffects blocking,
        Dispatcher dispatcher,
        BrokenLinks links,
        UnreadableResults unreadable,
        WorkerDrain leaving) {

    /** @param text for people */
    record Hindrance(Condition condition, String text) {}

    /** @param pause why nothing is dispatched; empty if it is */
    Optional<Hindrance> first(String pause) {
        if (state.isEnded()) {
            return Optional.empty();
        }
        if (!pause.isEmpty()) {
            return Optional.of(new Hindrance(Condition.PAUSED, pause));
        }
        return as(Condition.PAUSED, state.pause())
                .or(() -> as(Condition.WAITING, state.passivation().map(GraphEvent.GraphPassivated::waitsFor)))
                .or(() -> as(Condition.WAITS_FOR_WORKERS, stall.reason(missing.waitedFor())))
                .or(() -> as(Condition.WAITS_FOR_CODE, changedCode.message().or(divergences::message)))
                .or(() -> as(Condition.WAITS_FOR_WORKERS, dispatcher.lackOfWorkers()))
                .or(() -> as(Condition.WAITS_FOR_WORKERS, stall.storeWait().or(unreadable::message)))
                .or(() -> as(Condition.WAITING, blocking.message().or(dispatcher::waitsFor)))
                .or(() -> as(
                        Condition.NONE,
                        links.message()
                                .or(stall::fullMemory)
                                .or(leaving::message)
                                .or(dispatcher.balancer().failing()::message)));
    }

    /** Only a graph that counts as running has one; tasks that wait as the program wants hold up no others. */
    Condition condition(GraphStatus status, String pause) {
        if (state.pause().isPresent()) {
            return Condition.PAUSED;
        }
        Condition found = first(pause).map(Hindrance::condition).orElse(Condition.NONE);
        boolean othersRun = found == Condition.WAITING && status.dispatched() > 0 && !dispatcher.areAllWaiting();
        return status.state() != GraphStatus.State.RUNNING || othersRun ? Condition.NONE : found;
    }

    /** Adds to a status what programs need to know of its first hindrance. */
    GraphStatus withAttributes(GraphStatus status, Hindrance first) {
        boolean isReplaceable = first.condition() == Condition.WAITS_FOR_CODE
                && status.state() == GraphStatus.State.RUNNING
                && changedCode.blocksFirstOperation()
                && state.waits().unreadSignals().isEmpty();
        return isReplaceable
                ? status.withAttributes(status.attributes().with(AttributeKeys.REPLACEABLE, true))
                : status;
    }

    private static Optional<Hindrance> as(Condition condition, Optional<String> text) {
        return text.map(found -> new Hindrance(condition, found));
    }
}
