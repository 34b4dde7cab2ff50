package io.akkord.core.supervisor.host;

import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Sharing;
import io.akkord.core.attribute.AttributeKeys;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.supervisor.Instruction;
import java.util.Optional;

/** Submits one run of a schedule. The due time serves as the run's incarnation, from which its tasks read it. */
final class RunSubmission extends CrossGraphRequest {
    private final long dueMillis;
    private final byte[] segment;
    private String refusal = "";

    RunSubmission(GraphContext graph, GraphId id, Instruction.SubmitRun run) {
        super(graph, id);
        this.dueMillis = run.dueMillis();
        this.segment = graph.host().traceRun(id, run.segment());
    }

    @Override
    GraphCommand question(Recipient<ClientReply> self) {
        return new GraphCommand.SubmitGraph(
                1,
                SegmentCodec.digest(segment),
                GraphOptions.DEFAULT.withSharing(Sharing.of(graph.state().options())),
                false,
                dueMillis,
                segment,
                self,
                Optional.of(graph.state().pool().orElse("")));
    }

    /** A run that exists with the schedule's former work refuses the present work, but it has started and is not dropped. */
    @Override
    void take(ClientReply reply) {
        switch (reply) {
            case ClientReply.Status(var status) -> end(status.state() == GraphStatus.State.SUBMITTING ? refusal : "");
            case ClientReply.Refused _ ->
                outcomeOf(reply).ifPresent(why -> {
                    refusal = why;
                    ask(GraphCommand.GetStatus::new);
                });
            case ClientReply.PartTaken _,
                    ClientReply.Accepted _,
                    ClientReply.Deleted _,
                    ClientReply.Damaged _,
                    ClientReply.OfResult _,
                    ClientReply.Report _,
                    ClientReply.OfCluster _,
                    ClientReply.OfOutbox _ -> outcomeOf(reply).ifPresent(this::end);
        }
    }

    private void end(String outcome) {
        stop();
        graph.scheduler().runs().submitted(outcome);
    }

    /** Returns the refusal to record, which is an empty text for an accepted run, or nothing if the request has to be repeated. */
    static Optional<String> outcomeOf(ClientReply reply) {
        if (reply instanceof ClientReply.Refused refused) {
            return refused.attributes().get(AttributeKeys.TEMPORARY).orElse(false)
                    ? Optional.empty()
                    : Optional.of(refused.message());
        }
        return Optional.of(reply instanceof ClientReply.Accepted ? "" : reply.toString());
    }
}
