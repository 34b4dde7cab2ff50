package io.akkord.execution.code;

import io.akkord.core.graph.CodeFingerprint;
import io.akkord.core.graph.InstanceReferences;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.ProgramCode;
import io.akkord.execution.operation.OperationMissingException;
import io.akkord.execution.operation.OperationResolver;
import io.akkord.execution.operation.ResolvedOperation;
import io.akkord.execution.value.ValueCodec;

/** The classes that were sent with a graph. */
record SentCode(ProgramCode program, ProgramLoader loader, ValueCodec codec) implements GraphCode {

    SentCode(ProgramCode program, ProgramLoader loader) {
        this(program, loader, loader.codec.forGraph(program.conventions()));
    }

    @Override
    public OperationResolver resolver() {
        return loader.resolvers.forGraph(program.conventions());
    }

    @Override
    public void fetch() {
        loader.fetch();
    }

    /** Here is compared what {@link #presentFingerprint} does not know. */
    @Override
    public ResolvedOperation resolve(OperationSpec spec) {
        loader.fetch();
        resolver().verify(spec).ifPresent(difference -> {
            throw new OperationMissingException(
                    difference
                            + ". A graph keeps the code that was sent with its first tasks; submit other code as another graph");
        });
        // Installed code may be deployed with other values, but code that was sent stays as it is.
        if (spec.isDeclared() && !isReplacement()) {
            resolver().requireSameStatics(spec);
        }
        return resolver().resolve(spec);
    }

    /** Asked under the worker's lock, where nobody waits for jars. */
    @Override
    public long presentFingerprint(OperationSpec spec) {
        if (!InstanceReferences.in(spec).isEmpty()) {
            // Code that was sent has no application around it.
            return InstanceReferences.MISSING;
        }
        if (isReplacement() && loader.isFetched()) {
            return resolver().presentFingerprint(spec);
        }
        return CodeFingerprint.is(spec.fingerprint()) || spec.className().isEmpty()
                ? 0
                : program.fingerprintOf(spec.className());
    }

    /** Nothing is known about the classes of a replacement without looking into its jars. */
    private boolean isReplacement() {
        return program.classes().stream().allMatch(each -> each.fingerprint() == 0);
    }

    @Override
    public void enter() {
        Thread.currentThread().setContextClassLoader(loader);
    }
}
