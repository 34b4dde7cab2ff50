package io.akkord.simulation.mutant;

import io.akkord.core.link.Payload;
import io.akkord.core.protocol.LocalPeerFrame;
import io.akkord.core.protocol.LocalSupervisorFrame;
import io.akkord.core.protocol.LocalWorkerFrame;
import java.util.List;

/**
 * What the frames of all links have in common.
 *
 * @param link identifies one direction of one link
 */
record Frame(List<Object> link, long number, Payload payload, long acknowledged) {
    static Frame of(String receiver, Object frame) {
        if (frame instanceof LocalWorkerFrame from) {
            return new Frame(
                    List.of(receiver, from.workerId(), from.epoch(), from.registration()),
                    from.number(),
                    from.payload(),
                    from.acknowledged());
        }
        if (frame instanceof LocalSupervisorFrame from) {
            return new Frame(
                    List.of(receiver, from.epoch(), from.registration()),
                    from.number(),
                    from.payload(),
                    from.acknowledged());
        }
        LocalPeerFrame from = (LocalPeerFrame) frame;
        return new Frame(
                List.of(receiver, from.fromWorkerId(), from.fromIncarnation(), from.toIncarnation()),
                from.number(),
                from.payload(),
                from.acknowledged());
    }

    List<?> messages() {
        if (payload instanceof Payload.Several several) {
            return several.messages();
        }
        return payload instanceof Payload.Whole whole ? List.of(whole.message()) : List.of();
    }

    Frame with(List<?> messages) {
        return new Frame(link, number, new Payload.Several(messages), acknowledged);
    }

    /** Returns a frame with this content and the addresses of another one. */
    @SuppressWarnings("unchecked")
    <F> F addressedAs(F other) {
        if (other instanceof LocalWorkerFrame as) {
            return (F)
                    new LocalWorkerFrame(as.workerId(), as.epoch(), as.registration(), number, payload, acknowledged);
        }
        if (other instanceof LocalSupervisorFrame as) {
            return (F) new LocalSupervisorFrame(
                    as.graph(), as.epoch(), as.registration(), as.replyTo(), number, payload, acknowledged);
        }
        LocalPeerFrame as = (LocalPeerFrame) other;
        return (F) new LocalPeerFrame(
                as.fromWorkerId(),
                as.fromIncarnation(),
                as.toIncarnation(),
                as.replyTo(),
                number,
                payload,
                acknowledged);
    }
}
