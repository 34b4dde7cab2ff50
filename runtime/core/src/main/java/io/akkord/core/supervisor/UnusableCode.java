package io.akkord.core.supervisor;

import io.akkord.api.internal.UnicodeText;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.message.Failure;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.state.GraphView;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Lets a task wait instead of fail if its worker cannot decode one of its values, or has lost its operation in a deploy. That worker gets
 * no further task of the operation; every other one is tried, also one that starts later. This is not recorded: the next life of the
 * supervisor finds it out by another attempt. The same holds for code that cannot be read or fetched, until the worker says that it is back.
 */
final class UnusableCode {
    private static final int MOST_REASON_CHARS = 1_000;

    private final GraphView state;
    private final Recorder recorder;
    private final WorkerSessions sessions;
    private boolean awaitsMissingCode;

    UnusableCode(GraphView state, Recorder recorder) {
        this.state = state;
        this.recorder = recorder;
        this.sessions = recorder.sessions();
    }

    /** Takes the failure of a task's only attempt; whether the task is to wait for another worker. */
    boolean holdsBack(int worker, ToSupervisor.Failed report) {
        WorkerSession session = sessions.get(worker);
        Failure failure = report.failure();
        int row = state.graph().operationRow(report.task());
        boolean isUndecodable = failure.note(Failure.Note.UNDECODABLE).isPresent();
        boolean lacksProgram = failure.note(Failure.Note.MISSING_PROGRAM).isPresent();
        if (session == null
                || !(isUndecodable
                        || lacksProgram
                        || (failure.note(Failure.Note.MISSING_CODE).isPresent()
                                && (mayFindCode(session, row)
                                        || state.calls().lastBy(report.task()) != CallTable.NONE)))) {
            return false;
        }
        String cause = session.info.node() + ": " + UnicodeText.abbreviate(failure.message(), MOST_REASON_CHARS, "…");
        String reason = lacksProgram
                ? "its code cannot be loaded on " + cause + ". The graph resumes when the code is available again"
                : "task " + state.graph().key(report.task())
                        + (isUndecodable ? " has a value that cannot be decoded on " : " has code that cannot run on ")
                        + cause
                        + ". The graph resumes when a worker starts with the previous code, or corrected code";
        refuse(session, row, reason);
        return true;
    }

    /** Takes the report of an effect whose result cannot be kept, and returns whether the effect is to wait for corrected code. */
    boolean holdsBackReturned(int worker, ToSupervisor.Failed report) {
        WorkerSession session = sessions.get(worker);
        if (session == null || (state.life() == 0 && isAsSubmitted(state, sessions))) {
            return false;
        }
        refuse(
                session,
                state.graph().operationRow(report.task()),
                "the result of task " + state.graph().key(report.task()) + " cannot be kept: "
                        + UnicodeText.abbreviate(report.failure().message(), MOST_REASON_CHARS, "…")
                        + ". The task runs again with the same token when a worker starts with corrected code");
        return true;
    }

    private void refuse(WorkerSession session, int row, String reason) {
        if (session.unusableCode.putIfAbsent(row, reason) == null) {
            BitSet refused = new BitSet();
            refused.or(session.refusedOperations);
            refused.set(row);
            session.refusedOperations = refused;
            sessions.changed();
            recorder.instruct(new Instruction.Warn(reason));
            if (state.hasReplacedCode()) {
                compareAgain(session);
            }
        }
    }

    /** A worker cannot compare sent code before an attempt has fetched it, so only now can it report what the replacement has changed. */
    private void compareAgain(WorkerSession session) {
        List<OperationSpec> rows = IntStream.range(0, session.definedOperations)
                .mapToObj(state.graph()::operationAt)
                .toList();
        recorder.send(session.worker, new ToWorker.DefineOperations(0, rows));
    }

    void awaitMissingCode() {
        awaitsMissingCode = true;
    }

    /** A new graph whose operation no worker has in any version is a mistake of its client, which learns of it at once. */
    private boolean mayFindCode(WorkerSession reporting, int row) {
        return awaitsMissingCode
                || !isAsSubmitted(state, sessions)
                || sessions.all().stream()
                        .anyMatch(other -> other != reporting && !other.unusableCode.containsKey(row));
    }

    /** Whether the graph is in its first life, and has all workers that it has ever had. */
    static boolean isAsSubmitted(GraphView state, WorkerSessions sessions) {
        return state.epoch() <= 1 && sessions.limit() <= sessions.all().size();
    }

    /** What the graph's status says if tasks of these rows wait for it. */
    static Optional<String> message(WorkerSessions sessions, BitSet rows) {
        return sessions.used().stream()
                .flatMap(session -> session.unusableCode.entrySet().stream())
                .filter(each -> rows.get(each.getKey()))
                .findFirst()
                .map(each -> "waits because " + each.getValue());
    }
}
