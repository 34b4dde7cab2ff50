package io.akkord.core.protocol;

import io.akkord.core.link.Payload;

/** What a worker gets from a supervisor on its node, in place of a {@link WorkerCommand.SupervisorFrame}. */
public record LocalSupervisorFrame(
        String graph,
        long epoch,
        long registration,
        Recipient<GraphCommand> replyTo,
        long number,
        Payload payload,
        long acknowledged)
        implements WorkerCommand.Local {

    /** The same of a supervisor elsewhere. */
    public static LocalSupervisorFrame of(WorkerCommand.SupervisorFrame frame) {
        return new LocalSupervisorFrame(
                frame.graph(),
                frame.epoch(),
                frame.registration(),
                frame.replyTo(),
                frame.number(),
                new Payload.Piece(frame.body(), frame.more()),
                frame.acknowledged());
    }
}
