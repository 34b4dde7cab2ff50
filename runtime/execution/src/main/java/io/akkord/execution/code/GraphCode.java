package io.akkord.execution.code;

import io.akkord.core.graph.OperationSpec;
import io.akkord.execution.operation.OperationResolver;
import io.akkord.execution.operation.ResolvedOperation;
import io.akkord.execution.value.ValueCodec;

/** The classes with which a graph runs on one worker: the worker's own, or those that were sent. Safe for use by several threads. */
public interface GraphCode {

    /**
     * Makes sure that the classes are on this worker; may wait for a disk or a bucket.
     *
     * @throws MissingProgramException if they were sent, and cannot be fetched now
     */
    default void fetch() {}

    /** Makes values of these classes. */
    ValueCodec codec();

    /** Finds operations among these classes. */
    OperationResolver resolver();

    /** As {@link OperationResolver#resolve}; may wait for a disk. */
    ResolvedOperation resolve(OperationSpec spec);

    /** As {@link OperationResolver#presentFingerprint}. */
    long presentFingerprint(OperationSpec spec);

    /** Lets libraries find these classes by the present thread, a slot, until it is tidied. */
    void enter();

    /** What is on the class path. */
    static GraphCode installed(OperationResolver resolver, ValueCodec codec) {
        return new InstalledCode(resolver, codec, "");
    }
}
