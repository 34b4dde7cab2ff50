package io.akkord.cluster.tls;

import io.akkord.execution.handshake.ClusterSecret;
import io.akkord.execution.handshake.RefusalLog;
import io.akkord.execution.handshake.SecretExchange;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;

/**
 * Guards a connection of Akka's by the cluster's secret: a handshake like that of TLS, after which the bytes go through
 * as they are. Akka has one place where a connection can be guarded, which takes an engine of TLS, and TLS 1.3 does
 * nothing without encrypting. For one thread at a time.
 */
public final class SecretEngine extends PlainEngine {

    private final SecretExchange exchange;
    private boolean inboundDone;
    private boolean closing;
    private boolean outboundDone;

    private SecretEngine(SecretExchange exchange, boolean connects) {
        super(connects);
        this.exchange = exchange;
    }

    /**
     * The connecting end.
     *
     * @param listener where it connects
     */
    public static SecretEngine connecting(ClusterSecret secret, InetSocketAddress listener) {
        return new SecretEngine(SecretExchange.connecting(secret, listener), true);
    }

    /**
     * The listening end.
     *
     * @param listener address by which others know it
     */
    public static SecretEngine listening(ClusterSecret secret, InetSocketAddress listener) {
        return new SecretEngine(SecretExchange.listening(secret, listener), false);
    }

    @Override
    public SSLEngineResult wrap(ByteBuffer[] sources, int offset, int length, ByteBuffer target) {
        if (closing) {
            outboundDone = true;
            return result(Status.CLOSED, 0, 0);
        }
        if (exchange.awaited() > 0) {
            return result(Status.OK, 0, 0);
        }
        if (!exchange.isDone()) {
            byte[] words = exchange.say();
            target.put(words);
            return new SSLEngineResult(Status.OK, statusAfterWords(), 0, words.length);
        }
        int moved = 0;
        for (int i = offset; i < offset + length; i++) {
            moved += move(sources[i], target);
        }
        return result(Status.OK, moved, moved);
    }

    @Override
    public SSLEngineResult unwrap(ByteBuffer source, ByteBuffer[] targets, int offset, int length) throws SSLException {
        if (inboundDone) {
            return result(Status.CLOSED, 0, 0);
        }
        int awaited = exchange.awaited();
        if (awaited > 0) {
            return hear(source, awaited);
        }
        if (!exchange.isDone()) {
            return result(Status.OK, 0, 0);
        }
        int moved = 0;
        for (int i = offset; i < offset + length; i++) {
            moved += move(source, targets[i]);
        }
        boolean full = moved == 0 && source.hasRemaining();
        return result(full ? Status.BUFFER_OVERFLOW : Status.OK, moved, moved);
    }

    private SSLEngineResult hear(ByteBuffer source, int awaited) throws SSLException {
        if (source.remaining() < awaited) {
            return result(Status.BUFFER_UNDERFLOW, 0, 0);
        }
        byte[] words = new byte[awaited];
        source.get(words);
        try {
            exchange.hear(words);
        } catch (IOException e) {
            refused(e);
            throw new SSLException(e.getMessage(), e);
        }
        return new SSLEngineResult(Status.OK, statusAfterWords(), awaited, 0);
    }

    private void refused(IOException why) {
        if (!getUseClientMode()) {
            RefusalLog.log("a program that connected to the port for control messages", why);
        }
    }

    /** That it is finished is said once, with the last words. */
    private HandshakeStatus statusAfterWords() {
        return exchange.isDone() ? HandshakeStatus.FINISHED : getHandshakeStatus();
    }

    private SSLEngineResult result(Status status, int consumed, int produced) {
        return new SSLEngineResult(status, getHandshakeStatus(), consumed, produced);
    }

    private static int move(ByteBuffer source, ByteBuffer target) {
        int bytes = Math.min(source.remaining(), target.remaining());
        target.put(target.position(), source, source.position(), bytes);
        source.position(source.position() + bytes);
        target.position(target.position() + bytes);
        return bytes;
    }

    @Override
    public HandshakeStatus getHandshakeStatus() {
        if (closing && !outboundDone) {
            return HandshakeStatus.NEED_WRAP;
        }
        if (closing || exchange.isDone()) {
            return HandshakeStatus.NOT_HANDSHAKING;
        }
        return exchange.awaited() > 0 ? HandshakeStatus.NEED_UNWRAP : HandshakeStatus.NEED_WRAP;
    }

    @Override
    public void closeInbound() {
        if (!exchange.isDone() && !inboundDone && !getUseClientMode()) {
            exchange.brokenOff().ifPresent(this::refused);
        }
        inboundDone = true;
        closing = true;
    }

    @Override
    public boolean isInboundDone() {
        return inboundDone;
    }

    @Override
    public void closeOutbound() {
        closing = true;
    }

    @Override
    public boolean isOutboundDone() {
        return outboundDone;
    }
}
