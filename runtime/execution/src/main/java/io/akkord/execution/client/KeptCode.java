package io.akkord.execution.client;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.execution.log.Notice;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Tells a program that a named graph runs other code than it has uploaded. Safe for use by several threads. */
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
            GraphId id, ProgramCode own, Supplier<CompletionStage<GraphStatus>> submission) {
        if (!mayDiffer(id, own) || !isNew(new Submission(id, own.hash()))) {
            return submission.get();
        }
        CompletionStage<Optional<ClientReply>> program = gateway.ask(id.value(), GraphCommand.GetProgram::new)
                .handle((reply, unanswered) -> Optional.ofNullable(reply));
        return submission
                .get()
                .thenCompose(accepted -> program.thenApply(reply -> {
                    reply.ifPresent(stored -> compare(own, stored, accepted));
                    return accepted;
                }));
    }

    private static void compare(ProgramCode own, ClientReply reply, GraphStatus accepted) {
        switch (reply) {
            case ClientReply.Program stored
            when stored.code().filter(code -> isOtherUpload(code, own)).isPresent() ->
                Notice.give("Graph " + accepted.id()
                        + " exists already, and keeps the code and the shell variables that were"
                        + " uploaded with it, although this program's differ. To run the new ones, use another"
                        + " name, or call replaceCode on the graph's handle.");
            case ClientReply.Refused _
            when accepted.state().isFinal() ->
                Notice.give(
                        "Graph " + accepted.id()
                                + " has ended before, and does not run again. Its history was pruned, so"
                                + " its code cannot be compared with this program's. If the code has changed, use another name.");
            case ClientReply.Described _,
                    ClientReply.Program _,
                    ClientReply.Listed _,
                    ClientReply.Outputs _,
                    ClientReply.Explained _,
                    ClientReply.TaskStates _,
                    ClientReply.Pending _,
                    ClientReply.TaskKeys _,
                    ClientReply.PartTaken _,
                    ClientReply.Accepted _,
                    ClientReply.Refused _,
                    ClientReply.Status _,
                    ClientReply.Deleted _,
                    ClientReply.Damaged _,
                    ClientReply.OfResult _,
                    ClientReply.OfCluster _,
                    ClientReply.OfOutbox _ -> {}
        }
    }

    /** Streams are deployed by their own rules, and a scattered value has no code. */
    private boolean mayDiffer(GraphId id, ProgramCode own) {
        return !own.hash().isEmpty()
                && StandingGraphs.streamOf(id.value()).isEmpty()
                && !StandingGraphs.isScattered(id.value());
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
