package io.akkord.execution.transfer;

import io.akkord.execution.handshake.Handshake;
import io.akkord.execution.handshake.NodeAddresses;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;

/** A connection to the server of another worker; used by one thread at a time. */
final class PeerConnection implements AutoCloseable {

    private static final int BUFFER_BYTES = 16 * 1024;

    /** Writes a request. */
    interface Question {
        void writeTo(DataOutputStream out) throws IOException;
    }

    /** The connection ended before anything of the response came: the request may be repeated on another one. */
    static final class EndedEarly extends IOException {
        private static final long serialVersionUID = 1L;

        private EndedEarly(String message, Throwable cause) {
            super(message, cause);
        }
    }

    private final InetSocketAddress peer;
    private final Socket plain;
    private final DataInputStream in;
    private final DataOutputStream out;
    private long idleSinceNanos;

    private PeerConnection(InetSocketAddress peer, Socket plain, Socket socket, Duration silence) throws IOException {
        this.peer = peer;
        this.plain = plain;
        this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES));
        this.out = new DataOutputStream(new BufferedOutputStream(
                new TimedOutput(socket.getOutputStream(), silence, this::close), BUFFER_BYTES));
    }

    /** @param silence how long the peer may send nothing of a response, or take nothing of a request */
    static PeerConnection open(
            Socket plain, InetSocketAddress peer, Handshake handshake, Duration connect, Duration silence)
            throws IOException {
        String host = peer.getHostString();
        int port = peer.getPort();
        try {
            plain.connect(NodeAddresses.of(host, port), (int) connect.toMillis());
            plain.setTcpNoDelay(true);
            plain.setSoTimeout((int) silence.toMillis());
            return new PeerConnection(peer, plain, handshake.connect(plain, host, port), silence);
        } catch (IOException | RuntimeException e) {
            plain.close();
            throw e;
        }
    }

    InetSocketAddress peer() {
        return peer;
    }

    DataInputStream in() {
        return in;
    }

    void tell(Question question) throws IOException {
        question.writeTo(out);
        out.flush();
    }

    /** Sends a request and returns the first byte of the response, or throws {@link Wire.Busy}. */
    int ask(Question question) throws IOException {
        int status;
        try {
            tell(question);
            status = in.readUnsignedByte();
        } catch (SocketTimeoutException e) {
            throw e;
        } catch (IOException e) {
            throw new EndedEarly("the connection ended before a response: " + e, e);
        }
        if (status == Wire.BUSY) {
            throw new Wire.Busy();
        }
        return status;
    }

    void becomeIdle() {
        idleSinceNanos = System.nanoTime();
    }

    long idleNanos() {
        return System.nanoTime() - idleSinceNanos;
    }

    /** Closes the socket below TLS, because closing an {@code SSLSocket} waits for a silent peer for another read timeout. */
    @Override
    public void close() {
        TransferServer.closeQuietly(plain);
    }
}
