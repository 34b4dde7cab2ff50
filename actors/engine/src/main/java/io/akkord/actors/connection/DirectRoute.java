package io.akkord.actors.connection;

import akka.actor.typed.ActorRef;
import io.akkord.core.link.Route;
import org.jspecify.annotations.Nullable;

/** A route that uses the direct connection to an actor's node, and Akka's remoting when that cannot take a frame. */
final class DirectRoute<T> implements Route<T> {

    private final ActorRef<T> actor;
    private final byte[] path;
    private final Peer peer;
    private final FrameCodec codec;
    private final @Nullable PeerPool pool;

    /** @param pool opens the connection on demand; null for a permanent connection */
    DirectRoute(ActorRef<T> actor, String path, Peer peer, FrameCodec codec, @Nullable PeerPool pool) {
        this.actor = actor;
        this.path = FrameCodec.bytes(path);
        this.peer = peer;
        this.codec = codec;
        this.pool = pool;
    }

    @Override
    public void send(T frame) {
        if (pool == null) {
            peer.keepOpen();
            if (!peer.hasLine() || !peer.offer(codec.encode(path, frame))) {
                actor.tell(frame);
            }
        } else if (peer.sendOrKeep(codec.encode(path, frame), () -> sendThroughAkka(frame))) {
            pool.connect(peer);
        }
    }

    private void sendThroughAkka(T frame) {
        if (pool != null && pool.mayUseAkka(peer)) {
            actor.tell(frame);
        }
    }

    @Override
    public void doubt() {
        peer.doubt();
    }

    @Override
    public boolean isCongested() {
        return pool != null && pool.hasBacklog() && !peer.isFailing();
    }

    @Override
    public boolean isOpen() {
        return peer.accepts();
    }
}
