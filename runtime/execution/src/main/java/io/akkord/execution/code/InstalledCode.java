package io.akkord.execution.code;

import io.akkord.core.graph.OperationSpec;
import io.akkord.execution.allow.NotAllowedException;
import io.akkord.execution.operation.OperationMissingException;
import io.akkord.execution.operation.OperationResolver;
import io.akkord.execution.operation.ResolvedOperation;
import io.akkord.execution.value.ValueCodec;

/**
 * The worker's own classes, as far as its allow-list names them.
 *
 * @param hindrance why it does not have the program's, for the tasks that miss them; empty if there is nothing to say
 */
record InstalledCode(OperationResolver resolver, ValueCodec codec, String hindrance) implements GraphCode {

    InstalledCode because(String reason) {
        return new InstalledCode(resolver, codec, reason);
    }

    @Override
    public ResolvedOperation resolve(OperationSpec spec) {
        try {
            return resolver.resolve(spec);
        } catch (NotAllowedException e) {
            throw hindrance.isEmpty() ? e : new NotAllowedException(e.getMessage() + ". " + hindrance);
        } catch (OperationMissingException e) {
            throw hindrance.isEmpty()
                    ? e
                    : new OperationMissingException(e.getMessage() + ". " + hindrance, e.getCause());
        }
    }

    @Override
    public long presentFingerprint(OperationSpec spec) {
        return resolver.presentFingerprint(spec);
    }

    @Override
    public void enter() {
        // A tidy slot has them.
    }
}
