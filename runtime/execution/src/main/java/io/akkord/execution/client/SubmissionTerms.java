package io.akkord.execution.client;

import io.akkord.api.GraphOptions;
import io.akkord.core.protocol.GraphCommand;
import java.util.Optional;

/**
 * The terms on which a graph is submitted.
 *
 * @param inheritedPool as in {@link GraphCommand.SubmitGraph}
 */
record SubmissionTerms(GraphOptions options, Optional<String> inheritedPool) {
    Submitter.Closing closing(Submitter.Encoded tasks, boolean isOpen, long life) {
        return (last, client) -> new GraphCommand.SubmitGraph(
                tasks.parts().size(), tasks.digest(), options.withoutId(), isOpen, life, last, client, inheritedPool);
    }
}
