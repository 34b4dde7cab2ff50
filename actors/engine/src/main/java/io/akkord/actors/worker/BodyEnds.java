package io.akkord.actors.worker;

import io.akkord.core.liveness.StuckBody;
import io.akkord.core.worker.WorkerCore;
import io.akkord.core.worker.slots.Bundle;
import io.akkord.core.worker.state.Outcome;
import io.akkord.execution.worker.TaskEnds;
import java.util.List;

/** Tells the dataflow how bodies ended, or that they do not. All methods are for callers under the host's lock. */
final class BodyEnds {

    private final WorkerHost host;
    private final WorkerCore core;
    private final TaskEnds ends;

    BodyEnds(WorkerHost host) {
        this.host = host;
        this.core = host.core();
        this.ends = new TaskEnds(host);
    }

    /** A run has ended. Its last task may have been told of by the slot already. */
    void ended(BodyRun run) {
        host.supply().assignment().runs().remove(run);
        if (run.isReported()) {
            // Something went wrong before its slot could say that it has left its bundle.
            Bundle.Share share = run.share();
            if (share != null) {
                run.join(null);
                core.left(share);
            }
            return;
        }
        Outcome outcome = run.outcome();
        if (outcome != null) {
            core.succeeded(run.row(), outcome);
        } else {
            ends.failed(run, run.error(), run.row().ranNanos() + run.endNanos() - run.beganNanos());
        }
    }

    /** The worker is to leave, and all that runs here are bodies that have called for the end of the process. */
    void giveUpExiting() {
        List<BodyRun> busy = host.supply().assignment().runs().stream()
                .filter(run -> !run.isReported())
                .toList();
        if (busy.stream().allMatch(BodyRun::isExiting)) {
            busy.forEach(run -> {
                host.supply().assignment().runs().remove(run);
                core.exiting(run.row());
            });
        }
    }

    /** A run ignores its interrupt, and another slot has taken the place of its own. What people are told of it. */
    StuckBody stuck(BodyRun run, String node) {
        StackTraceElement[] stack = run.stack();
        StuckBody body = host.stuck().add(run, node);
        host.supply().assignment().runs().remove(run);
        ends.stuck(run, body, stack);
        return body;
    }
}
