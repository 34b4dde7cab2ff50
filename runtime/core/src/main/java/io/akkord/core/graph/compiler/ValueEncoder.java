package io.akkord.core.graph.compiler;

import io.akkord.api.Operation;
import io.akkord.api.Task;
import io.akkord.api.internal.Snapshot;
import io.akkord.core.graph.Conventions;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.ProgramCode;
import java.util.function.Supplier;

/**
 * Port through which the compiler names operations and encodes literal values; the runtime's codecs stand behind it.
 */
public interface ValueEncoder {

    /**
     * The operation by name with its captured arguments encoded.
     *
     * @throws io.akkord.api.OperationRefusedException if it cannot travel; the message has the path of the field
     */
    OperationSpec operation(Operation operation, Task.Kind kind);

    /**
     * Checks the operation of a pure task.
     *
     * @throws io.akkord.api.OperationRefusedException if its code calls a step directly
     */
    default void requireNoStepCall(Operation operation, OperationSpec spec) {}

    /**
     * A value as bytes.
     *
     * @param path where the value stands, for the message; asked only if there is one
     * @throws io.akkord.api.OperationRefusedException if it cannot travel; the message has the path of the field
     */
    byte[] value(Object value, Supplier<String> path);

    /** Whether the graph is to mark a task of this operation if equal ones were merged into it, as it may produce effects. */
    default boolean marksMerged(OperationSpec operation) {
        return false;
    }

    /** Returns the conventions of the graph. */
    default Conventions conventions() {
        return Conventions.DEFAULT;
    }

    /** Returns a fingerprint of the code that comes with the classes of the values so far, or 0 if none does. */
    default long valueCode() {
        return 0;
    }

    /** Returns the value of a literal, or an operation, as it was when the snapshot was taken: the same object if it is unchanged. */
    default Object restore(Snapshot snapshot, Object present) {
        return present;
    }

    /** The code that goes with what was encoded so far; asked for the first segment of a graph. */
    default ProgramCode program() {
        return ProgramCode.NONE;
    }

    /** Refuses later tasks of a graph that would mean something else with the code that it began with. */
    default void requireSameProgram() {}

    /** Returns the call that stands for a task in the graph's conventions. Only one whose inputs are all literals may differ. */
    default Task<?> asStored(Task<?> task) {
        return task;
    }
}
