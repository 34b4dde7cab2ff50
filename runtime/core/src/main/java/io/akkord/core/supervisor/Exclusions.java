package io.akkord.core.supervisor;

import io.akkord.core.load.RunTimes;
import io.akkord.core.load.WorkerHealth;
import io.akkord.core.load.WorkerHealth.Exclusion;
import io.akkord.core.message.Completions;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.supervisor.state.GraphView;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reports a graph's failures and completions to its coordinator's {@link WorkerHealth}, and applies the exclusions that follow. */
final class Exclusions {

    private record Affected(Exclusion exclusion, int operation) {}

    private final GraphView state;
    private final Recorder recorder;
    private final WorkerHealth health;
    private final List<String> keys = new ArrayList<>();
    private final List<Affected> affected = new ArrayList<>();
    private List<Exclusion> applied = List.of();
    private int appliedOperations;

    Exclusions(GraphView state, Recorder recorder, WorkerHealth health) {
        this.state = state;
        this.recorder = recorder;
        this.health = health;
    }

    void failed(WorkerSession session, ToSupervisor.Failed report, long nowNanos) {
        int operation = state.graph().operationRow(report.task());
        if (state.retries().failures(report.task()) > 0) {
            health.failedAgain(key(operation), session.info, nowNanos);
        } else {
            health.failed(key(operation), session.info, report.failure().type(), nowNanos)
                    .ifPresent(exclusion -> warn(exclusion, operation));
        }
    }

    void completed(WorkerSession session, Completions batch, long nowNanos) {
        int reported = -1;
        for (int row = 0; row < batch.count() && health.hasFailures(); row++) {
            int task = batch.tasks()[row];
            if (!state.isAttemptAt(task, batch.attempts()[row], session.worker)) {
                continue;
            }
            int operation = state.graph().operationRow(task);
            if (operation != reported) {
                reported = operation;
                health.completed(
                        key(operation), session.info.workerId(), nowNanos - 1000L * batch.runMicros()[row], nowNanos);
            }
            for (int failed : state.retries().failedOn(task)) {
                health.completedElsewhere(key(operation), state.workers().id(failed), nowNanos)
                        .ifPresent(exclusion -> warn(exclusion, operation));
            }
        }
    }

    private String key(int operation) {
        while (keys.size() <= operation) {
            keys.add(RunTimes.key(state.graph(), keys.size()));
        }
        return keys.get(operation);
    }

    void apply(long nowNanos) {
        List<Exclusion> present = health.exclusions(nowNanos);
        if (!present.equals(applied)) {
            applied = present;
            appliedOperations = 0;
            affected.clear();
        } else if (present.isEmpty() || appliedOperations == state.graph().operationCount()) {
            return;
        }
        for (; appliedOperations < state.graph().operationCount(); appliedOperations++) {
            present.stream()
                    .filter(exclusion -> exclusion.operation().equals(key(appliedOperations)))
                    .forEach(exclusion -> affected.add(new Affected(exclusion, appliedOperations)));
        }
        Map<String, BitSet> byWorker = new HashMap<>();
        affected.forEach(each -> byWorker.computeIfAbsent(each.exclusion().workerId(), id -> new BitSet())
                .set(each.operation()));
        recorder.sessions().exclude(byWorker);
    }

    Optional<String> message() {
        if (affected.isEmpty()) {
            return Optional.empty();
        }
        List<Affected> registered = affected.stream()
                .filter(each -> recorder.sessions().find(each.exclusion().workerId()) != null)
                .toList();
        long workers = registered.stream()
                .map(each -> each.exclusion().workerId())
                .distinct()
                .count();
        return registered.stream()
                .findFirst()
                .map(first -> describe(first.exclusion(), first.operation())
                        + (workers > 1 ? "; " + workers + " workers are excluded in all" : ""));
    }

    private void warn(Exclusion exclusion, int operation) {
        recorder.instruct(new Instruction.Warn(describe(exclusion, operation)));
    }

    private String describe(Exclusion exclusion, int operation) {
        return "worker " + exclusion.node() + " is excluded from "
                + state.graph().operationAt(operation).displayName()
                + " for " + exclusion.length().toMinutes() + " min, because it throws " + exclusion.cause()
                + " while other workers succeed; repair or drain that worker";
    }
}
