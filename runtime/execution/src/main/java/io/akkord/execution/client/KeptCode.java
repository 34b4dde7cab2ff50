package io.akkord.execution.client;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.execution.log.Notice;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Tells a program that a named graph, whose name is not bound to its code, runs other code than the program has uploaded. Safe for use by several threads. */
final class KeptCode {
    /** An entity is submitted with each call, and is asked only once. */
    private static final int MOST_REMEMBERED = 1024;

    private record Submission(GraphId graph, String hash) {}

    private final GatewayClient gateway;
    private final Set<Submission> asked = new LinkedHashSet<>();

    KeptCode(GatewayClient gateway) {
        this.gateway = gateway;
    }

    /** Makes a submission, and warns before it is accepted. The question goes ahead of it, and so adds no round trip. */
    CompletionStage<GraphStatus> around(
            GraphId id, GraphSegment segment, Supplier<CompletionStage<GraphStatus>> submission) {
        ProgramCode own = segment.program();
        if (own.hash().isEmpty()
                || segment.operationTable().stream().allMatch(OperationSpec::isOfAkkord)
                || !isNew(new Submission(id, own.hash()))) {
            return submission.get();
        }
        CompletionStage<Optional<ClientReply>> program = gateway.ask(id.value(), GraphCommand.GetProgram::new)
                .handle((reply, unanswered) -> Optional.ofNullable(reply));
        return submission
                .get()
                .thenCompose(accepted -> program.thenApply(reply -> {
                    if (reply.orElse(null) instanceof ClientReply.Program stored
                            && stored.code()
                                    .filter(code -> isOtherUpload(code, own) && isUncompared(segment, code))
                                    .isPresent()) {
                        Notice.give(
                                "Graph " + id
                                        + " exists already, and keeps the code that was uploaded with it, although this program's differs. To run the new code, use another name, or call replaceCode on the graph's handle.");
                    }
                    return accepted;
                }));
    }

    /** The submission is refused if the code of any other operation of the user's differs. */
    private static boolean isUncompared(GraphSegment segment, ProgramCode stored) {
        return segment.operationTable().stream()
                .anyMatch(operation -> operation.isDeclared()
                        || (stored.conventions().checksOwnClassOnly() && !operation.isOfAkkord()));
    }

    private static boolean isOtherUpload(ProgramCode stored, ProgramCode own) {
        return !stored.hash().isEmpty() && !stored.hash().equals(own.hash());
    }

    private synchronized boolean isNew(Submission submission) {
        if (asked.size() > MOST_REMEMBERED) {
            asked.remove(asked.iterator().next());
        }
        return asked.add(submission);
    }
}
