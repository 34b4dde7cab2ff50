package io.akkord.execution.transfer;

import io.akkord.api.internal.concurrent.Delays;
import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Gives the writes to a socket a timeout, which the socket has only for reads. Without one, a large request to a machine that
 * has vanished blocks until TCP gives up, and one to a frozen process blocks for ever. Used by one thread at a time.
 */
final class TimedOutput extends OutputStream {

    /** So much of a request always fits into the socket's buffer, and needs no timer. */
    private static final int UNTIMED_BYTES = 4096;

    /** The timeout applies to each piece, so that a slow peer is not taken for a silent one. */
    private static final int PIECE_BYTES = 128 * 1024;

    private final OutputStream out;
    private final Duration timeout;
    private final Runnable abort;
    private long requestBytes;

    /** @param abort closes the socket without waiting */
    TimedOutput(OutputStream out, Duration timeout, Runnable abort) {
        this.out = out;
        this.timeout = timeout;
        this.abort = abort;
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        requestBytes += length;
        if (requestBytes <= UNTIMED_BYTES) {
            out.write(bytes, offset, length);
            return;
        }
        for (int done = 0; done < length; done += PIECE_BYTES) {
            writeInTime(bytes, offset + done, Math.min(PIECE_BYTES, length - done));
        }
    }

    private void writeInTime(byte[] bytes, int offset, int length) throws IOException {
        CompletableFuture<Boolean> isWritten = Delays.completeOnTimeout(
                new CompletableFuture<Boolean>(), false, timeout.toNanos(), TimeUnit.NANOSECONDS);
        var _ = isWritten.thenAccept(inTime -> {
            if (!inTime) {
                abort.run();
            }
        });
        try {
            out.write(bytes, offset, length);
        } catch (IOException e) {
            throw isWritten.isDone() ? new SocketTimeoutException("Write timed out") : e;
        } finally {
            isWritten.complete(true);
        }
    }

    /** Ends a request. */
    @Override
    public void flush() throws IOException {
        out.flush();
        requestBytes = 0;
    }
}
