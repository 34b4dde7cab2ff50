package io.akkord.execution.transfer;

import io.akkord.execution.handshake.Handshake;
import io.akkord.execution.handshake.NodeAddresses;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;

/** A connection to the server of another worker; used by one thread at a time. */
final class PeerConnection implements AutoCloseable {

    private static final int HEADER_BYTES = 1024;

    /** The connection ended before anything of the response came: the request may be repeated on another one. */
    static final class EndedEarly extends IOException {
        private static final long serialVersionUID = 1L;

        private EndedEarly(String message, Throwable cause) {
            super(message, cause);
        }
    }

    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;
    private long idleSinceNanos;

    private PeerConnection(Socket socket) throws IOException {
        this.socket = socket;
        this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), HEADER_BYTES));
        this.out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), HEADER_BYTES));
    }

    static PeerConnection open(String host, int port, Handshake handshake, Duration connect, Duration read)
            throws IOException {
        Socket plain = new Socket();
        try {
            plain.connect(NodeAddresses.of(host, port), (int) connect.toMillis());
            plain.setTcpNoDelay(true);
            plain.setSoTimeout((int) read.toMillis());
            return new PeerConnection(handshake.connect(plain, host, port));
        } catch (IOException | RuntimeException e) {
            plain.close();
            throw e;
        }
    }

    <T> Wire.Answer<T> fetch(Wire.Request request, Intake<T> intake) throws IOException {
        int status;
        try {
            Wire.write(out, request);
            status = in.readUnsignedByte();
        } catch (SocketTimeoutException e) {
            throw e;
        } catch (IOException e) {
            throw new EndedEarly("the connection ended before a response: " + e, e);
        }
        return Wire.readResponse(status, in, intake);
    }

    void becomeIdle() {
        idleSinceNanos = System.nanoTime();
    }

    boolean isFresh(long mostIdleNanos) {
        return System.nanoTime() - idleSinceNanos < mostIdleNanos;
    }

    @Override
    public void close() {
        TransferServer.closeQuietly(socket);
    }
}
