package io.akkord.cluster.tls;

import java.nio.ByteBuffer;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * The listening end of a connection of Akka's, which also answers one question. Who has been let in and begins with {@link
 * #QUESTION} instead of Akka's own first bytes gets the answer, and Akka sees nothing of it. All other connections pass
 * unchanged. For one thread at a time.
 */
public final class AnsweringEngine extends PlainEngine {

    /** As long as Akka's first bytes: a node that does not know the question hangs up at once. */
    public static final String QUESTION = "?WHO?";

    private final SSLEngine guard;
    private final Supplier<byte[]> source;
    private boolean isAkkas;
    private @Nullable ByteBuffer answer;

    /**
     * @param guard lets others in, or does not
     * @param source gives the answer, without waiting
     */
    public AnsweringEngine(SSLEngine guard, Supplier<byte[]> source) {
        super(false);
        this.guard = guard;
        this.source = source;
    }

    @Override
    public SSLEngineResult unwrap(ByteBuffer from, ByteBuffer[] targets, int offset, int length) throws SSLException {
        if (isAkkas) {
            return guard.unwrap(from, targets, offset, length);
        }
        ByteBuffer target = targets[offset];
        int start = target.position();
        SSLEngineResult result = guard.unwrap(from, target);
        if (answer == null) {
            if (result.bytesProduced() == 0) {
                return result;
            }
            isAkkas = target.get(start) != QUESTION.charAt(0);
            if (isAkkas) {
                return result;
            }
            answer = ByteBuffer.wrap(source.get());
        }
        target.position(start);
        return new SSLEngineResult(result.getStatus(), getHandshakeStatus(), result.bytesConsumed(), 0);
    }

    @Override
    public SSLEngineResult wrap(ByteBuffer[] sources, int offset, int length, ByteBuffer target) throws SSLException {
        if (!hasToAnswer()) {
            return guard.wrap(sources, offset, length, target);
        }
        SSLEngineResult result = guard.wrap(answer, target);
        return new SSLEngineResult(result.getStatus(), getHandshakeStatus(), 0, result.bytesProduced());
    }

    /** Akka writes to such a connection only when its engine asks for it. */
    @Override
    public HandshakeStatus getHandshakeStatus() {
        return hasToAnswer() ? HandshakeStatus.NEED_WRAP : guard.getHandshakeStatus();
    }

    private boolean hasToAnswer() {
        return answer != null && answer.hasRemaining() && !guard.isOutboundDone();
    }

    @Override
    public void beginHandshake() throws SSLException {
        guard.beginHandshake();
    }

    @Override
    public @Nullable Runnable getDelegatedTask() {
        return guard.getDelegatedTask();
    }

    @Override
    public @Nullable SSLSession getSession() {
        return guard.getSession();
    }

    @Override
    public void closeInbound() throws SSLException {
        guard.closeInbound();
    }

    @Override
    public boolean isInboundDone() {
        return guard.isInboundDone();
    }

    @Override
    public void closeOutbound() {
        guard.closeOutbound();
    }

    @Override
    public boolean isOutboundDone() {
        return guard.isOutboundDone();
    }
}
