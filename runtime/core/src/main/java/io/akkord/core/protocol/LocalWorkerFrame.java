package io.akkord.core.protocol;

import io.akkord.core.link.Payload;

/** What a supervisor gets from a worker on its own node, in place of a {@link GraphCommand.WorkerFrame}. */
public record LocalWorkerFrame(
        String workerId, long epoch, long registration, long number, Payload payload, long acknowledged)
        implements GraphCommand.Local {
    public static LocalWorkerFrame of(GraphCommand.WorkerFrame frame) {
        return new LocalWorkerFrame(
                frame.workerId(),
                frame.epoch(),
                frame.registration(),
                frame.number(),
                new Payload.Piece(frame.body(), frame.more()),
                frame.acknowledged());
    }
}
