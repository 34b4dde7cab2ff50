package io.akkord.core.graph.compiler;

import io.akkord.api.Operation;
import io.akkord.api.Task;
import io.akkord.api.internal.ApiAccess;
import io.akkord.api.internal.Choice;
import io.akkord.api.internal.ExchangeProducers;
import io.akkord.api.internal.FirstParts;
import io.akkord.api.internal.Snapshot;
import io.akkord.core.graph.OperationSpec;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * The operations of one graph, each named once. A function is encoded when its instance is first seen in a compilation;
 * functions that are encoded alike share a row, so that it does not matter how often a program evaluates {@code Matrix::norm}.
 */
final class OperationTable {

    private final ValueEncoder encoder;
    private final IdentityHashMap<Operation, Integer> called = new IdentityHashMap<>(1);
    private final IdentityHashMap<Operation, Integer> folded = new IdentityHashMap<>(1);
    private final IdentityHashMap<Operation, Integer> growing = new IdentityHashMap<>(1);
    /** Functions that have captured something or read static fields, which may be changed before they are met again. */
    private final List<Operation> capturing = new ArrayList<>();

    /** The functions of this compilation that have snapshots, as they were when their tasks were built. */
    private final IdentityHashMap<Snapshot, Operation> restored = new IdentityHashMap<>(1);

    private final List<OperationSpec> rows = new ArrayList<>();
    private final BitSet withoutStepCalls = new BitSet();
    private final BitSet alwaysMerged = new BitSet();
    private final ContentIndex contents = new ContentIndex();
    private final ContentHash hash = new ContentHash();
    private int gathering = ContentIndex.ABSENT;

    OperationTable(ValueEncoder encoder) {
        this.encoder = encoder;
    }

    /** From now on a function is what it is now, and not what it was when its instance was seen last. */
    void beginCompilation() {
        capturing.forEach(called::remove);
        capturing.forEach(folded::remove);
        capturing.forEach(growing::remove);
        capturing.clear();
        restored.clear();
    }

    /** Row of the task's operation. */
    int rowOf(Task<?> task) {
        int row = uncheckedRowOf(task);
        // An answer only names the method that an impure task has run.
        boolean runsPureCode = !task.options().impure() && task.kind() != Task.Kind.ANSWER;
        if (runsPureCode && task.operation().isPresent() && !withoutStepCalls.get(row)) {
            encoder.requireNoStepCall(task.operation().get(), rows.get(row));
            withoutStepCalls.set(row);
        }
        return row;
    }

    private int uncheckedRowOf(Task<?> task) {
        if (ApiAccess.INSTANCE.choice(task).isPresent()) {
            return rowOf(task, ApiAccess.INSTANCE.choice(task).get());
        }
        return switch (task.kind()) {
            case CALL -> rowOf(task, called);
            case FOLD -> rowOf(task, folded);
            case GROW -> task.inputs() instanceof FirstParts ? rowOfGrowingFromParts(task) : rowOf(task, growing);
            case METHOD, ANSWER -> intern(encoder.operation(operationOf(task), task.kind()));
            case GATHER ->
                task.inputs() instanceof ExchangeProducers ? intern(OperationSpec.EXCHANGING) : rowOfGathering();
            case PART -> intern(OperationSpec.TAKING_PART);
            case AWAIT ->
                intern(OperationSpec.awaiting(ApiAccess.INSTANCE.awaited(task).orElseThrow()));
            case LITERAL -> intern(OperationSpec.GIVEN);
        };
    }

    private Operation operationOf(Task<?> task) {
        Operation present = task.operation().orElseThrow();
        Snapshot snapshot = ApiAccess.INSTANCE.snapshot(task);
        return snapshot == null
                ? present
                : restored.computeIfAbsent(snapshot, _ -> (Operation) encoder.restore(snapshot, present));
    }

    private int rowOf(Task<?> task, Choice choice) {

        OperationSpec.Kind kind = OperationSpec.Kind.valueOf(choice.name());
        return intern(task.operation()
                .map(_ -> encoder.operation(operationOf(task), Task.Kind.GROW).withKind(kind))
                .orElseGet(() -> OperationSpec.choosing(kind)));
    }

    private int rowOfGrowingFromParts(Task<?> task) {

        return intern(
                encoder.operation(operationOf(task), Task.Kind.GROW).withKind(OperationSpec.Kind.GROW_FROM_PARTS));
    }

    private int rowOfGathering() {
        if (gathering == ContentIndex.ABSENT) {
            gathering = intern(OperationSpec.GATHERING);
        }
        return gathering;
    }

    private int rowOf(Task<?> task, IdentityHashMap<Operation, Integer> seen) {
        return seen.computeIfAbsent(operationOf(task), operation -> {
            OperationSpec spec = encoder.operation(operation, task.kind());
            if (spec.captured().length > 0 || !spec.statics().isEmpty()) {
                capturing.add(operation);
            }
            return intern(spec);
        });
    }

    /** Row of the operation that runs those of the given rows one after the other. */
    int rowOfFused(int[] steps) {
        hash.begin().add(OperationSpec.Kind.FUSED.ordinal(), steps.length);
        for (int step : steps) {
            addContent(step, hash);
        }
        int row = contents.find(hash.end());
        return row == ContentIndex.ABSENT ? add(OperationSpec.fused(steps)) : row;
    }

    private int intern(OperationSpec spec) {
        hash.begin().add(spec.kind().ordinal(), spec.methodKind()).add(spec.fingerprint(), spec.lambda() ? 1 : 0);
        hash.add(spec.className()).add(spec.methodName()).add(spec.signature()).add(spec.captured());
        spec.statics().forEach(value -> hash.add(value.checksum(), 0));
        int row = contents.find(hash.end());
        return row == ContentIndex.ABSENT ? add(spec) : row;
    }

    private int add(OperationSpec spec) {
        alwaysMerged.set(rows.size(), spec.isOfAkkord() || encoder.conventions().mergesEqualTasks());
        rows.add(spec);
        return contents.add(hash);
    }

    /** Adds what tells the row's operation from others. */
    void addContent(int row, ContentHash to) {
        to.add(contents.high(row), contents.low(row));
    }

    /** Whether equal tasks of the row's operation are merged without a request. */
    boolean isAlwaysMerged(int row) {
        return alwaysMerged.get(row);
    }

    boolean marksMerged(int row) {
        return encoder.marksMerged(rows.get(row));
    }

    OperationSpec.Kind kind(int row) {
        return rows.get(row).kind();
    }

    OperationSpec row(int row) {
        return rows.get(row);
    }

    int size() {
        return rows.size();
    }

    List<OperationSpec> rowsFrom(int first) {
        return List.copyOf(rows.subList(first, rows.size()));
    }
}
