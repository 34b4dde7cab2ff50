package io.akkord.core.protocol;

import io.akkord.core.link.Payload;

/** A frame of another worker in this JVM. */
public record LocalPeerFrame(
        String fromWorkerId,
        long fromIncarnation,
        long toIncarnation,
        Recipient<WorkerCommand> replyTo,
        long number,
        Payload payload,
        long acknowledged)
        implements WorkerCommand.Local {

    /** Converts the frame of a remote worker. */
    public static LocalPeerFrame of(WorkerCommand.PeerFrame frame) {
        return new LocalPeerFrame(
                frame.fromWorkerId(),
                frame.fromIncarnation(),
                frame.toIncarnation(),
                frame.replyTo(),
                frame.number(),
                new Payload.Piece(frame.body(), frame.more()),
                frame.acknowledged());
    }
}
