package io.akkord.simulation.mutant;

import io.akkord.core.graph.CallId;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.message.CallFailure;
import io.akkord.core.message.EarlierCall;
import io.akkord.core.message.ReplayCheck;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.message.ToWorker.EarlierTries;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.replay.Markers;
import io.akkord.core.space.RetentionPolicy;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.simulation.Mutant;
import io.akkord.simulation.cluster.Seams;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Bugs in signals, timers, retries, replays, schedules, exposed values, replaced code and names. */
final class WorkflowMutants {
    private WorkflowMutants() {}

    static List<Mutant> all() {
        return List.of(
                SupervisorMutants.releasesReplies(
                        "hasty-acknowledgement",
                        "a signal is acknowledged before it is durable",
                        GraphCommand.SendSignal.class),
                new Mutant("ignored-key", "a signal that is sent again is taken for a new one", () -> new Seams() {
                    private long ids;

                    @Override
                    public long signalId(long key) {
                        return ++ids;
                    }
                }),
                new Mutant("untyped-signal", "a wait takes a signal of any type", () -> new Seams() {
                    @Override
                    public List<String> signalTypes(List<String> types) {
                        return List.of();
                    }
                }),
                new Mutant(
                        "impatient-worker",
                        "a worker ends a wait by its own clock, although the answer is on its way",
                        Impatient::new),
                new Mutant("early-timer", "timers and pauses end before their time", () -> new Seams() {
                    @Override
                    public long decidesAt(long wallMillis) {
                        return wallMillis + 200;
                    }
                }),
                new Mutant("skipped-run", "a run of a schedule counts as submitted and is not", () -> new Seams() {
                    @Override
                    public boolean submitsRuns() {
                        return false;
                    }
                }),
                tells(
                        "forgotten-calls",
                        "a replay is not told of earlier calls",
                        tries -> new EarlierTries(tries.task(), tries.failures(), List.of(), tries.check())),
                tells(
                        "unchecked-replay",
                        "a replay may leave out any call",
                        tries -> new EarlierTries(tries.task(), tries.failures(), tries.calls(), ReplayCheck.NEVER)),
                tells(
                        "forgotten-failures",
                        "each attempt counts its tries from the beginning",
                        tries -> new EarlierTries(tries.task(), 0, tries.calls(), tries.check())),
                tells(
                        "forgotten-decision",
                        "a replay is not told which calls an operator has declared the same",
                        WorkflowMutants::withoutDecisions),
                tells(
                        "forgotten-values",
                        "a replay draws its times and random numbers anew",
                        tries -> without(tries, Markers::isValues)),
                tells(
                        "forgotten-action",
                        "a replay does not know what an earlier try did to other graphs",
                        tries -> without(tries, Markers::isAction)),
                ReportMutants.reports(
                        "lost-exposure",
                        "exposed values are not reported",
                        ReportMutants.without(ToSupervisor.Exposed.class)),
                new Mutant(
                        "kept-code",
                        "workers are told the former code of a graph after it was replaced",
                        () -> new Seams() {
                            @Override
                            public ToWorker taken(String workerId, ToWorker message) {
                                return message instanceof ToWorker.DefineOperations rows && rows.first() == 0
                                        ? withFormerCode(rows)
                                        : message;
                            }
                        }),
                new Mutant("forgotten-name", "a name is freed together with its history", () -> new Seams() {
                    @Override
                    public RetentionPolicy retention(RetentionPolicy configured) {
                        return new RetentionPolicy(configured.keepGraphs(), configured.keepMillis(), 0);
                    }
                }),
                new Mutant("pruned-failure", "a failed graph is pruned like any other", () -> new Seams() {
                    @Override
                    public CatalogueCommand toCatalogue(CatalogueCommand command) {
                        return command instanceof CatalogueCommand.LeaveGraph leave
                                ? new CatalogueCommand.LeaveGraph(
                                        leave.graph(), "COMPLETED", leave.endedMillis(), leave.replyTo())
                                : command;
                    }
                }),
                ReportMutants.reports(
                        "lost-limit",
                        "the time limit of a call is not reported",
                        ReportMutants.without(ToSupervisor.Limited.class)),
                JournalMutants.writes(
                        "unwritten-return",
                        "a cancelled wait's return of its signal is not written",
                        JournalMutants.without(GraphEvent.SignalReturned.class)),
                JournalMutants.writes(
                        "unwritten-result",
                        "the shared result that a task has read is not written",
                        JournalMutants.without(GraphEvent.ResultTaken.class)));
    }

    private static Mutant tells(String name, String what, UnaryOperator<EarlierTries> change) {
        return new Mutant(name, what, () -> new Seams() {
            @Override
            public ToWorker taken(String workerId, ToWorker message) {
                return message instanceof EarlierTries tries ? change.apply(tries) : message;
            }
        });
    }

    private static EarlierTries without(EarlierTries tries, Predicate<OperationSpec> isMarker) {
        List<EarlierCall> calls = tries.calls().stream()
                .filter(call -> !isMarker.test(
                        SegmentCodec.decode(call.tasks()).operationTable().get(0)))
                .toList();
        return new EarlierTries(tries.task(), tries.failures(), calls, tries.check());
    }

    private static ToWorker withFormerCode(ToWorker.DefineOperations rows) {
        return new ToWorker.DefineOperations(
                0,
                rows.operations().stream()
                        .map(row -> row.withProgram(ProgramCode.NONE))
                        .toList());
    }

    private static EarlierTries withoutDecisions(EarlierTries tries) {
        List<EarlierCall> calls = tries.calls().stream()
                .map(call -> new EarlierCall(call.id(), call.tasks(), new long[0]))
                .toList();
        return new EarlierTries(tries.task(), tries.failures(), calls, tries.check());
    }

    private static final class Impatient extends Seams {
        private final Set<CallId> limited = new HashSet<>();

        @Override
        public ToSupervisor reported(String workerId, ToSupervisor message) {
            if (message instanceof ToSupervisor.Limited limit) {
                limited.add(limit.called().call());
            }
            return message;
        }

        @Override
        public ToWorker taken(String workerId, ToWorker message) {
            return message instanceof ToWorker.Answer answer && limited.contains(answer.call())
                    ? ToWorker.Answer.of(answer.call(), CallFailure.CANCELLED)
                    : message;
        }
    }
}
