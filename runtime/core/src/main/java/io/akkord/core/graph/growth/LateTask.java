package io.akkord.core.graph.growth;

import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.PartColumn;
import org.jspecify.annotations.Nullable;

/** A task, or an output, that has no number yet, as it reads what is still to grow. */
final class LateTask {

    /** Instead of an operation's row: an output, whose only input is its task. */
    static final int OUTPUT = -1;

    final int operation;
    final int options;
    final long[] inputs;
    final int[] parts;
    final byte[] literals;

    /** The user's key, or the output's name; null if there is none. */
    final @Nullable String name;

    /** As in {@link CallTable#of}; the output of a call is its answer. */
    final int call;

    /** The task that has returned or called it, or {@link MergedTasks#CLIENT}. */
    int parent = MergedTasks.CLIENT;

    /** Whether it stands for several equal tasks. */
    boolean merged;

    /** Of a choice that has not been made, the kind of its operation; otherwise null. */
    OperationSpec.@Nullable Kind choice;

    /** Inputs that are still to grow, one that is used twice counted twice. */
    int missing;

    LateTask(int operation, int options, long[] inputs, int[] parts, byte[] literals, @Nullable String name, int call) {
        this.operation = operation;
        this.options = options;
        this.inputs = inputs;
        this.parts = parts;
        this.literals = literals;
        this.name = name;
        this.call = call;
    }

    static LateTask output(long source, @Nullable String name, int call) {
        return new LateTask(OUTPUT, 0, new long[] {source}, PartColumn.NONE, new byte[0], name, call);
    }

    /** The task that a choice becomes. A clean-up belongs to the graph itself, and has no name. */
    LateTask decided(Decided decision, OperationSpec.Kind kind) {
        boolean cleansUp = decision.input() == Decided.CANCELLED;
        LateTask task = new LateTask(
                operation,
                options,
                decision.input() < 0 ? new long[0] : new long[] {inputs[decision.input()]},
                PartColumn.NONE,
                decision.literals(kind),
                cleansUp ? null : name,
                cleansUp ? CallTable.NONE : call);
        task.parent = parent;
        task.merged = merged;
        return task;
    }

    boolean isOutput() {
        return operation == OUTPUT;
    }
}
