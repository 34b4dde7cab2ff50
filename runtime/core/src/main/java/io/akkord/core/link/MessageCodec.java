package io.akkord.core.link;

/** Encodes the messages of one direction of a link. */
public interface MessageCodec<M> {
    byte[] encode(M message);

    M decode(byte[] bytes);
}
