package io.akkord.core.supervisor;

import io.akkord.core.message.ToSupervisor;
import io.akkord.core.supervisor.balance.Balancer;
import io.akkord.core.supervisor.calls.BodyCalls;
import io.akkord.core.supervisor.decision.ExecutingTasks;
import io.akkord.core.supervisor.decision.Instruction;
import io.akkord.core.supervisor.decision.Recorder;
import io.akkord.core.supervisor.decision.WorkerSession;
import io.akkord.core.supervisor.decision.WorkerSessions;
import io.akkord.core.supervisor.dispatch.Stealing;
import io.akkord.core.supervisor.waits.RetryPauses;
import io.akkord.core.supervisor.workers.Adoption;
import io.akkord.core.supervisor.workers.BrokenLinks;
import io.akkord.core.supervisor.workers.ChangedCode;
import io.akkord.core.supervisor.workers.TaskReports;
import io.akkord.core.supervisor.workers.WorkerDrain;
import java.util.ArrayList;
import java.util.List;

/** Messages of workers that wait to be decided on, and who decides on which. */
final class Inbox {

    private record Report(int worker, ToSupervisor message) {}

    private final WorkerSessions sessions;
    private final Recorder recorder;
    private final TaskReports reports;
    private final Adoption adoption;
    private final Stealing stealing;
    private final Balancer balancer;
    private final ChangedCode changedCode;
    private final WorkerDrain leaving;
    private final BrokenLinks links;
    private final BodyCalls calls;
    private final RetryPauses retries;
    private final List<Report> waiting = new ArrayList<>();

    Inbox(
            WorkerSessions sessions,
            Recorder recorder,
            TaskReports reports,
            Adoption adoption,
            Stealing stealing,
            Balancer balancer,
            ChangedCode changedCode,
            WorkerDrain leaving,
            BrokenLinks links,
            BodyCalls calls,
            RetryPauses retries) {
        this.retries = retries;
        this.links = links;
        this.sessions = sessions;
        this.recorder = recorder;
        this.reports = reports;
        this.adoption = adoption;
        this.stealing = stealing;
        this.balancer = balancer;
        this.changedCode = changedCode;
        this.leaving = leaving;
        this.calls = calls;
    }

    void add(int worker, ToSupervisor message) {
        waiting.add(new Report(worker, message));
    }

    void clear() {
        waiting.clear();
    }

    /** Decides on everything that waits, and answers what was completed. */
    void take(long nowNanos, long wallMillis) {
        for (Report report : waiting) {
            WorkerSession session = sessions.get(report.worker());
            if (session != null) {
                take(session, report.message(), nowNanos, wallMillis);
            }
        }
        waiting.clear();
        reports.close();
        reports.acknowledgeAll();
        balancer.failing().advance(nowNanos);
    }

    private void take(WorkerSession session, ToSupervisor message, long nowNanos, long wallMillis) {
        if (message instanceof ToSupervisor.Completed completed) {
            balancer.neighbours().served(session.worker);
            balancer.failing().completed(session, completed.completions(), nowNanos);
            reports.completed(session.worker, completed.completions());
        } else if (message instanceof ToSupervisor.Failed failed) {
            balancer.failing().failed(session, failed, nowNanos);
            reports.failed(session.worker, failed, wallMillis);
        } else if (message instanceof ToSupervisor.Executing executing) {
            session.executing = ExecutingTasks.of(executing, nowNanos);
        } else if (message instanceof ToSupervisor.AwaitsStore waits) {
            session.storeWait = waits.reason();
        } else if (message instanceof ToSupervisor.HeldBack held) {
            session.heldBack = held;
        } else if (message instanceof ToSupervisor.OperationsChanged changed) {
            changedCode.reported(session, changed);
        } else if (message instanceof ToSupervisor.Candidates candidates) {
            changedCode.reported(session, candidates.operation(), candidates.lambdas());
        } else if (message instanceof ToSupervisor.Unreachable unreachable) {
            links.reported(session, unreachable);
        } else if (message instanceof ToSupervisor.WantFromJournal wanted) {
            recorder.instruct(new Instruction.Supply(session.worker, wanted.tasks()));
        } else {
            reports.close();
            takeMoves(session, message, nowNanos, wallMillis);
        }
    }

    private void takeMoves(WorkerSession session, ToSupervisor message, long nowNanos, long wallMillis) {
        if (message instanceof ToSupervisor.Inventory inventory) {
            if (!session.adopted) {
                adoption.inventory(session, inventory);
                recorder.adopted(session);
            }
        } else if (message instanceof ToSupervisor.InputsUnavailable unavailable) {
            adoption.unavailable(session.worker, unavailable, nowNanos);
        } else if (message instanceof ToSupervisor.Called called) {
            calls.called(session, called, nowNanos);
        } else if (message instanceof ToSupervisor.Submitted submitted) {
            calls.submitted(session, submitted.called());
        } else if (message instanceof ToSupervisor.Withdrawn withdrawn) {
            calls.withdrawn(session, withdrawn.called());
        } else if (message instanceof ToSupervisor.Limited limited) {
            calls.limited(session, limited, wallMillis);
        } else if (message instanceof ToSupervisor.Diverged diverged) {
            calls.diverged(session, diverged);
        } else if (message instanceof ToSupervisor.Exposed exposed) {
            calls.exposed(session, exposed);
        } else if (message instanceof ToSupervisor.RetryWanted retry) {
            balancer.failing().failed(session, retry.failed(), nowNanos);
            retries.wanted(session.worker, retry.failed(), wallMillis);
        } else if (message instanceof ToSupervisor.Kept kept) {
            leaving.kept(session, kept);
        } else if (message instanceof ToSupervisor.Retracted retracted) {
            stealing.retracted(session, retracted);
        } else if (message instanceof ToSupervisor.Backlog backlog) {
            balancer.reported(session, backlog, nowNanos);
        } else if (message instanceof ToSupervisor.Yielded yielded) {
            int[] tasks = stealing.takeBack(session.worker, yielded.tasks(), yielded.attempts());
            balancer.yielded(session, yielded.request(), tasks, nowNanos);
        } else if (message instanceof ToSupervisor.Refused refused) {
            stealing.takeBack(session.worker, refused.tasks(), refused.attempts());
        }
    }
}
