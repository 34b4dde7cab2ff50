package io.akkord.core.supervisor;

import io.akkord.core.graph.CodeFingerprint;
import io.akkord.core.graph.InstanceReferences;
import io.akkord.core.graph.LambdaCandidate;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Which workers have other code for operations than the graph: none of their tasks is given to them. Workers say it when
 * the operations are defined to them, so it is not part of the truth; that a person accepted a change is.
 */
final class ChangedCode {

    private static final int NAMED = 5;

    private final GraphView state;
    private final WorkerSessions sessions;
    private final Recorder recorder;
    private final LostLambdas lambdas;
    /** Operations of tasks that wait because of it, as far as was tried since workers last came, went or spoke. */
    private final BitSet inTheWay = new BitSet();

    /** The {@link WorkerSessions#version} at which the setting last tried to accept a change. */
    private long triedAt = -1;

    /** Whether workers are to compare their code although they get no task. */
    private boolean compares;

    ChangedCode(GraphView state, WorkerSessions sessions, Recorder recorder) {
        this.state = state;
        this.sessions = sessions;
        this.recorder = recorder;
        this.lambdas = new LostLambdas(state, recorder);
    }

    /** A worker has compared what was defined to it. */
    void reported(WorkerSession session, ToSupervisor.OperationsChanged report) {
        if (report.count() == 0) {
            // The worker has found sent code that was missing.
            session.unusableCode.clear();
        }
        session.changedCode
                .subMap(report.first(), report.first() + report.count())
                .clear();
        lambdas.forget(session, report.first(), report.count());
        for (int i = 0; i < report.operations().length; i++) {
            int row = report.operations()[i];
            long present = report.fingerprints()[i];
            if (row >= 0
                    && row < state.graph().operationCount()
                    && state.graph().operationAt(row).fingerprint() != present) {
                session.changedCode.put(row, present);
            }
        }
        refuse(session);
    }

    /** A worker lists the possible successors of a lambda that it has reported as changed. */
    void reported(WorkerSession session, int row, List<LambdaCandidate> candidates) {
        lambdas.report(session, row, candidates);
        sessions.changed();
    }

    private void refuse(WorkerSession session) {
        BitSet refused = new BitSet();
        for (int row = 0; row < state.graph().operationCount() && !session.changedCode.isEmpty(); row++) {
            boolean step = Arrays.stream(state.graph().operationAt(row).steps()).anyMatch(refused::get);
            refused.set(row, step || session.changedCode.containsKey(row));
        }
        session.unusableCode.keySet().forEach(refused::set);
        session.refusedOperations = refused;
        sessions.changed();
    }

    /** Workers came, went or spoke: what is in the way is found anew. */
    void recheck() {
        inTheWay.clear();
    }

    /** No worker runs a task although its options allow some. */
    void hinders(int task) {
        inTheWay.set(state.graph().operationRow(task));
    }

    /** What the graph's status says. */
    Optional<String> message() {
        if (inTheWay.isEmpty()) {
            return Optional.empty();
        }
        return changedCode()
                .or(() -> MissingInstances.message(state, sessions, rowsOf(inTheWay)))
                .or(() -> UnusableCode.message(sessions, inTheWay))
                .map(text -> hasBegun() ? text : text + ". No operation of the graph has run yet");
    }

    /** Whether the graph waits for code before any of its operations has run. */
    boolean blocksFirstOperation() {
        return message().isPresent() && !hasBegun();
    }

    /** It advises to accept the change only if that would not be refused. */
    private Optional<String> changedCode() {
        List<String> all = describe(rowsOf(inTheWay), present());
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "waits because code has changed since it was submitted: "
                                + String.join("; ", all.subList(0, Math.min(NAMED, all.size())))
                                + (all.size() > NAMED ? "; and " + (all.size() - NAMED) + " more operations" : "")
                                + refusal(changes(), Map.of())
                                        .map(reason -> ". The change cannot be accepted, because " + reason)
                                        .orElse(
                                                ". Start a worker with the old jar, or accept the change with: akkord resume GRAPH --accept-changed"));
    }

    /** An attempt that was lost may have had an effect; one that a worker refused has had none. */
    private boolean hasBegun() {
        TaskTable tasks = state.tasks();
        boolean mayHaveLostAttempts = !UnusableCode.isAsSubmitted(state, sessions);
        return IntStream.range(0, tasks.count())
                .filter(task -> !state.graph().operation(task).className().isEmpty()
                        || state.graph().operation(task).steps().length > 0)
                .anyMatch(task -> tasks.isFinal(task)
                        || state.calls().lastBy(task) != CallTable.NONE
                        || (tasks.has(task, TaskTable.DISPATCHED) && tasks.openInputs(task) == 0)
                        || (mayHaveLostAttempts
                                && tasks.attempt(task) > 0
                                && state.graph().options(task).impure()));
    }

    private List<String> describe(BitSet rows, Map<Integer, NavigableSet<Long>> present) {
        List<String> all = new ArrayList<>();
        rows.stream().filter(present::containsKey).forEach(row -> {
            OperationSpec spec = state.graph().operationAt(row);
            all.add(spec.displayName() + " of class " + spec.className() + " has fingerprint "
                    + hex(spec.fingerprint()) + " in the graph and "
                    + String.join(
                            " and ",
                            present.getOrDefault(row, new TreeSet<>()).stream()
                                    .map(ChangedCode::hex)
                                    .toList())
                    + " on the workers");
        });
        return all;
    }

    private static String hex(long fingerprint) {
        return String.format("%016x", fingerprint);
    }

    /** The rows, and those of their steps. */
    private BitSet rowsOf(BitSet operations) {
        BitSet rows = new BitSet();
        operations.stream().forEach(row -> {
            rows.set(row);
            for (int step : state.graph().operationAt(row).steps()) {
                rows.set(step);
            }
        });
        return rows;
    }

    /** What code the linked workers have, of changed operations. */
    private Map<Integer, NavigableSet<Long>> present() {
        Map<Integer, NavigableSet<Long>> present = new TreeMap<>();
        for (WorkerSession session : sessions.used()) {
            session.changedCode.forEach((row, fingerprint) -> {
                if (fingerprint != InstanceReferences.MISSING) {
                    present.computeIfAbsent(row, r -> new TreeSet<>()).add(fingerprint);
                }
            });
        }
        return present;
    }

    /** Takes what the workers have for the graph's code, of operations that still have to run; the refusal, if it cannot. */
    Optional<String> accept(String by, long wallMillis) {
        return accept(Map.of(), by, wallMillis);
    }

    /**
     * As above, but lost lambdas get successors.
     *
     * @param successors the chosen candidates by the ids of lost lambdas, as the status names both
     */
    Optional<String> accept(Map<String, String> successors, String by, long wallMillis) {
        Map<Integer, NavigableSet<Long>> wanted = changes();
        compares |= wanted.isEmpty();
        Optional<String> refusal = refusal(wanted, successors);
        if (refusal.isEmpty()) {
            Map<Integer, Long> accepted = new TreeMap<>();
            wanted.forEach((row, present) ->
                    accepted.put(row, lambdas.successor(row, successors).orElse(present.first())));
            record(accepted, by, wallMillis);
        }
        return refusal;
    }

    /** Whether a worker has reported changed code for an operation that still has to run. */
    boolean isChangeKnown() {
        return !changes().isEmpty();
    }

    /** Follows each dispatch; whether it has accepted a change, so that further tasks can be dispatched. */
    boolean advance(DeployPolicy policy, long wallMillis) {
        if (compares) {
            sessions.all().stream()
                    .filter(session -> session.adopted && (session.used || session.drain == null))
                    .forEach(this::defineAll);
        }
        if (!(policy.acceptsChangedCode() || state.hasReplacedCode())
                || triedAt == sessions.version()
                || describe(rowsOf(inTheWay), present()).isEmpty()) {
            return false;
        }
        triedAt = sessions.version();
        return accept(
                        state.hasReplacedCode()
                                ? "the replacement of the sent code"
                                : "the setting akkord.code.changed",
                        wallMillis)
                .isEmpty();
    }

    /** A graph that only waits has told no worker of its operations. */
    private void defineAll(WorkerSession session) {
        int count = state.graph().operationCount();
        if (session.definedOperations < count) {
            List<OperationSpec> rows = IntStream.range(session.definedOperations, count)
                    .mapToObj(state.graph()::operationAt)
                    .toList();
            recorder.send(session.worker, new ToWorker.DefineOperations(session.definedOperations, rows));
            session.definedOperations = count;
        }
    }

    /** What the workers have, of changed operations that still have to run. */
    private Map<Integer, NavigableSet<Long>> changes() {
        Map<Integer, NavigableSet<Long>> wanted = present();
        BitSet needed = rowsOf(stillToRun());
        wanted.keySet().removeIf(row -> !needed.get(row));
        return wanted;
    }

    /** Names several reasons, because one request must have the successors of all lost lambdas. */
    private Optional<String> refusal(Map<Integer, NavigableSet<Long>> changes, Map<String, String> successors) {
        if (changes.isEmpty()) {
            return Optional.of(
                    "no registered worker has changed code for an operation that the graph still has to run; "
                            + "there is nothing to accept");
        }
        return changes.entrySet().stream()
                .flatMap(each -> refusal(each.getKey(), each.getValue(), successors).stream())
                .distinct()
                .limit(NAMED)
                .reduce((one, other) -> one + ". Also, " + other);
    }

    private Optional<String> refusal(int row, NavigableSet<Long> present, Map<String, String> successors) {
        OperationSpec spec = state.graph().operationAt(row);
        if (present.size() > 1) {
            return Optional.of("the workers do not agree on the code of " + spec.displayName() + ": "
                    + present.stream().map(ChangedCode::hex).toList()
                    + "; give all of them the same jar, then accept it");
        }
        return CodeFingerprint.isLost(spec, present.first())
                        && lambdas.successor(row, successors).isEmpty()
                ? Optional.of(lambdas.refusal(row, successors))
                : Optional.empty();
    }

    private BitSet stillToRun() {
        BitSet operations = new BitSet();
        for (int task = 0; task < state.tasks().count(); task++) {
            if (!state.tasks().isFinal(task) || state.tasks().isRerun(task)) {
                operations.set(state.graph().operationRow(task));
            }
        }
        return operations;
    }

    /** Everybody hears of it, and compares anew: those with the old code are the ones that run none of it now. */
    private void record(Map<Integer, Long> accepted, String by, long wallMillis) {
        recorder.record(new GraphEvent.CodeAccepted(
                accepted.keySet().stream().mapToInt(row -> row).toArray(),
                accepted.values().stream().mapToLong(fingerprint -> fingerprint).toArray(),
                by,
                wallMillis));
        List<OperationSpec> table = new ArrayList<>();
        for (int row = 0; row < state.graph().operationCount(); row++) {
            table.add(state.graph().operationAt(row));
        }
        for (WorkerSession session : sessions.used()) {
            session.changedCode.keySet().removeAll(accepted.keySet());
            session.unusableCode.clear();
            refuse(session);
            List<OperationSpec> known = table.subList(0, session.definedOperations);
            recorder.send(session.worker, new ToWorker.DefineOperations(0, List.copyOf(known)));
        }
    }
}
