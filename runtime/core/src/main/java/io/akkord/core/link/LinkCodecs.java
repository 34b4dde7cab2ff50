package io.akkord.core.link;

import io.akkord.core.message.ToPeer;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;

/** The codecs of all three directions in which links carry messages. */
public record LinkCodecs(
        MessageCodec<ToWorker> toWorker, MessageCodec<ToSupervisor> toSupervisor, MessageCodec<ToPeer> toPeer) {
    /** For a cluster whose links all stay in one JVM and therefore pass messages as objects. */
    public static final LinkCodecs NONE = new LinkCodecs(new Absent<>(), new Absent<>(), new Absent<>());

    private record Absent<M>() implements MessageCodec<M> {
        @Override
        public byte[] encode(M message) {
            throw new IllegalStateException("a local link encodes nothing");
        }

        @Override
        public M decode(byte[] bytes) {
            throw new IllegalStateException("a local link decodes nothing");
        }
    }
}
