package io.akkord.core.replay;

import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A marker is a call that records what a body does outside of its graph. It is one constant task whose operation has a name.
 * An <em>action</em> is recorded before the body signals, submits or deletes something, and it is binding. A marker of
 * <em>values</em> holds the times and random numbers that the body has drawn since its last call. An <em>await</em> records that
 * the body waits for one of its submissions.
 */
public final class Markers {

    private static final String VALUES = "values";

    private static final String AWAIT = "await";

    private Markers() {}

    /**
     * Turns the segment of a constant into the marker of an action.
     *
     * @param verb such as "signal"
     * @param target what it acts on, for people and to tell it from other actions
     */
    public static GraphSegment action(GraphSegment constant, String verb, String target) {
        byte[] captured = target.getBytes(StandardCharsets.UTF_8);
        return constant.withOperationTable(List.of(
                new OperationSpec(OperationSpec.Kind.CONSTANT, "", verb, "", 0, captured, 0, false, new int[0])));
    }

    /** Turns the segment of a constant into a marker of values. */
    public static GraphSegment values(GraphSegment constant) {
        return action(constant, VALUES, "");
    }

    public static GraphSegment await(GraphSegment constant) {
        return action(constant, AWAIT, "");
    }

    public static boolean isAwait(OperationSpec operation) {
        return operation.kind() == OperationSpec.Kind.CONSTANT
                && operation.methodName().equals(AWAIT);
    }

    public static boolean isValues(OperationSpec operation) {
        return operation.kind() == OperationSpec.Kind.CONSTANT
                && operation.methodName().equals(VALUES);
    }

    public static boolean isAction(OperationSpec operation) {
        return operation.kind() == OperationSpec.Kind.CONSTANT
                && !operation.methodName().isEmpty()
                && !isValues(operation)
                && !isAwait(operation);
    }

    /** As in "signal account". */
    static String describe(OperationSpec action) {
        return action.methodName() + " " + new String(action.captured(), StandardCharsets.UTF_8);
    }
}
