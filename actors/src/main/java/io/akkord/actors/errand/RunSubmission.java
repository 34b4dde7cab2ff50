package io.akkord.actors.errand;

import io.akkord.api.GraphOptions;
import io.akkord.core.attribute.AttributeKeys;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.supervisor.decision.Instruction;
import java.util.function.Consumer;
import java.util.function.Function;

/** Submits one run of a schedule. Its time is its {@linkplain io.akkord.core.graph.GraphIncarnation life}, from which its tasks have it. */
final class RunSubmission extends CrossGraphRequest {

    private final Instruction.SubmitRun run;
    private final Consumer<String> done;

    /** @param done is told the refusal; an empty one if the run is accepted */
    RunSubmission(Instruction.SubmitRun run, Consumer<String> done) {
        this.run = run;
        this.done = done;
    }

    @Override
    GraphCommand question(Recipient<ClientReply> self) {
        return new GraphCommand.SubmitGraph(
                1,
                SegmentCodec.digest(run.segment()),
                GraphOptions.DEFAULT,
                false,
                run.dueMillis(),
                run.segment(),
                self);
    }

    @Override
    boolean take(ClientReply reply, Consumer<Function<Recipient<ClientReply>, GraphCommand>> ask) {
        if (reply instanceof ClientReply.Refused refused) {
            if (refused.attributes().get(AttributeKeys.TEMPORARY).orElse(false)) {
                return false;
            }
            done.accept(refused.message());
        } else {
            done.accept(reply instanceof ClientReply.Accepted ? "" : reply.toString());
        }
        return true;
    }
}
