package io.akkord.execution.client;

import io.akkord.api.GraphId;
import io.akkord.core.protocol.ClientReply;
import io.akkord.execution.transfer.Intake;
import io.akkord.execution.transfer.TransferException;
import io.akkord.execution.value.ValueCodec;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Fetches a result that is too large for the journal. */
@FunctionalInterface
public interface ResultTransfer {
    /** Fails with a {@link TransferException} if it is worth asking again where the result is. */
    CompletionStage<Intake.Taken> fetch(ClientReply.ResultAt place, ValueCodec codec);

    /** Returns the exception that a task has thrown, if that object is in this JVM. */
    default Optional<Throwable> original(GraphId graph, ClientReply.ResultFailed failed) {
        return Optional.empty();
    }
}
