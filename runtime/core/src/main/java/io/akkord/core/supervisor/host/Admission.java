package io.akkord.core.supervisor.host;

import io.akkord.api.Attributes;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.core.access.AdmissionPolicy;
import io.akkord.core.access.Users;
import io.akkord.core.attribute.AttributeKeys;
import io.akkord.core.graph.Provenance;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Applies the coordinator's admission policy to one graph. */
record Admission(GraphContext graph) {
    /** A name that has its graph is never refused here, because submitting it again changes nothing. */
    Optional<ClientReply> refusal(GraphCommand.SubmitGraph submit) {
        if (graph.state().isSubmitted()) {
            return Optional.empty();
        }
        return submit.options()
                .pool()
                .filter(pool -> !pool.equals(submit.inheritedPool().orElse(""))
                        && !graph.host().admission().isOpenToAll(pool, users()))
                .flatMap(pool ->
                        byClient(submit, client -> refusalOfPool(pool, client).map(ClientReply.Refused::new)))
                .or(() -> isExempt(submit) ? Optional.empty() : refusalOfQueue(submit));
    }

    Optional<String> refusal(GraphCommand.ReassignGraph reassign) {
        return reassign.change()
                .pool()
                .filter(pool -> graph.state().isSubmitted()
                        && !pool.equals(graph.state().pool().orElse("")))
                .flatMap(pool ->
                        refusalOfPool(pool, graph.state().graph().program().provenance()));
    }

    /** The owner is in the tasks, and parts that do not fit together are left for the scheduler to refuse. */
    private Optional<ClientReply> byClient(
            GraphCommand.SubmitGraph submit, Function<Optional<Provenance>, Optional<ClientReply>> refusal) {
        List<byte[]> parts = new ArrayList<>();
        graph.state().submission().parts().stream()
                .limit(Math.max(0, submit.parts() - 1))
                .forEach(parts::add);
        parts.add(submit.lastPart());
        byte[] tasks = SegmentCodec.join(parts);
        if (SegmentCodec.digest(tasks) != submit.digest()) {
            return Optional.empty();
        }
        try {
            return refusal.apply(SegmentCodec.decode(tasks).program().provenance());
        } catch (IllegalArgumentException malformed) {
            return Optional.of(new ClientReply.Refused("the graph is malformed: " + malformed.getMessage()));
        }
    }

    private Optional<String> refusalOfPool(String pool, Optional<Provenance> client) {
        return graph.host().admission().refusal(pool, client, users());
    }

    private Users users() {
        return graph.host().settings().users();
    }

    private boolean isExempt(GraphCommand.SubmitGraph submit) {
        String id = graph.id().value();
        return submit.inheritedPool().isPresent()
                || StandingGraphs.isScattered(id)
                || StandingGraphs.streamOf(id).isPresent();
    }

    private Optional<ClientReply> refusalOfQueue(GraphCommand.SubmitGraph submit) {
        Map<String, Integer> queued = graph.host().queuedGraphs();
        return graph.host().admission().isFull(queued)
                ? byClient(
                        submit,
                        client ->
                                refusalOfQueue(submit.options().pool().orElse(AdmissionPolicy.ownPool(client)), queued))
                : Optional.empty();
    }

    private Optional<ClientReply> refusalOfQueue(String pool, Map<String, Integer> queued) {
        return graph.host()
                .admission()
                .refusalOfQueue(pool, queued)
                .map(why -> new ClientReply.Refused(
                        why, Attributes.NONE.with(AttributeKeys.TEMPORARY, true).with(AttributeKeys.QUEUE_FULL, true)));
    }
}
