package io.akkord.core.supervisor;

import io.akkord.core.message.ToSupervisor;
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
        switch (message) {
            case ToSupervisor.Completed(var completions) -> {
                balancer.neighbours().served(session.worker);
                balancer.failing().completed(session, completions, nowNanos);
                reports.completed(session.worker, completions);
            }
            case ToSupervisor.Failed failed -> {
                balancer.failing().failed(session, failed, nowNanos);
                reports.failed(session.worker, failed, wallMillis);
            }
            case ToSupervisor.Executing executing -> session.executing = ExecutingTasks.of(executing, nowNanos);
            case ToSupervisor.AwaitsStore(var reason) -> session.storeWait = reason;
            case ToSupervisor.HeldBack held -> session.heldBack = held;
            case ToSupervisor.OperationsChanged changed -> changedCode.reported(session, changed);
            case ToSupervisor.Candidates(var operation, var lambdas) ->
                changedCode.reported(session, operation, lambdas);
            case ToSupervisor.Unreachable unreachable -> links.reported(session, unreachable);
            case ToSupervisor.WantFromJournal(var tasks) ->
                recorder.instruct(new Instruction.Supply(session.worker, tasks));
            case ToSupervisor.Inventory _,
                    ToSupervisor.InputsUnavailable _,
                    ToSupervisor.Retracted _,
                    ToSupervisor.Kept _,
                    ToSupervisor.Refused _,
                    ToSupervisor.Called _,
                    ToSupervisor.Submitted _,
                    ToSupervisor.Withdrawn _,
                    ToSupervisor.Limited _,
                    ToSupervisor.Diverged _,
                    ToSupervisor.RetryWanted _,
                    ToSupervisor.Exposed _,
                    ToSupervisor.Backlog _,
                    ToSupervisor.Yielded _ -> {
                reports.close();
                takeMoves(session, message, nowNanos, wallMillis);
            }
        }
    }

    private void takeMoves(WorkerSession session, ToSupervisor message, long nowNanos, long wallMillis) {
        switch (message) {
            case ToSupervisor.Inventory inventory -> {
                if (!session.adopted) {
                    adoption.inventory(session, inventory);
                    recorder.adopted(session);
                }
            }
            case ToSupervisor.InputsUnavailable unavailable ->
                adoption.unavailable(session.worker, unavailable, nowNanos);
            case ToSupervisor.Called called -> calls.called(session, called, nowNanos);
            case ToSupervisor.Submitted(var called) -> calls.submitted(session, called);
            case ToSupervisor.Withdrawn(var called) -> calls.withdrawn(session, called);
            case ToSupervisor.Limited limited -> calls.limited(session, limited, wallMillis);
            case ToSupervisor.Diverged diverged -> calls.diverged(session, diverged);
            case ToSupervisor.Exposed exposed -> calls.exposed(session, exposed);
            case ToSupervisor.RetryWanted(var failed) -> {
                balancer.failing().failed(session, failed, nowNanos);
                retries.wanted(session.worker, failed, wallMillis);
            }
            case ToSupervisor.Kept kept -> leaving.kept(session, kept);
            case ToSupervisor.Retracted retracted -> stealing.retracted(session, retracted);
            case ToSupervisor.Backlog backlog -> balancer.reported(session, backlog, nowNanos);
            case ToSupervisor.Yielded yielded -> {
                int[] tasks = stealing.takeBack(session.worker, yielded.tasks(), yielded.attempts());
                balancer.yielded(session, yielded.request(), tasks, nowNanos);
            }
            case ToSupervisor.Refused(var tasks, var attempts) -> stealing.takeBack(session.worker, tasks, attempts);
            case ToSupervisor.Executing _,
                    ToSupervisor.Completed _,
                    ToSupervisor.Failed _,
                    ToSupervisor.WantFromJournal _,
                    ToSupervisor.OperationsChanged _,
                    ToSupervisor.Unreachable _,
                    ToSupervisor.HeldBack _,
                    ToSupervisor.AwaitsStore _,
                    ToSupervisor.Candidates _ -> {}
        }
    }
}
