package io.akkord.execution.handshake;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;

/**
 * TLS over a socket. An {@code SSLSocket} cannot say whether something has come, and waits for the peer when it writes; lines
 * need both otherwise.
 */
final class TlsConnection implements Connection {

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);
    /** Written at once: what a record holds. */
    private static final int PIECE = 16 * 1024;

    private final Socket socket;
    private final SSLEngine engine;
    private final InputStream from;
    private final OutputStream to;
    private final InputStream in = new Opened();
    private final OutputStream out = new Sealed();

    /** What has come; there is room for the largest record that the engine takes, and for what it says. */
    private final ByteBuffer records;

    private final ByteBuffer opened;
    private ByteBuffer sealed;

    private TlsConnection(Socket socket, SSLEngine engine) throws IOException {
        this.socket = socket;
        this.engine = engine;
        this.from = socket.getInputStream();
        this.to = socket.getOutputStream();
        int record = engine.getSession().getPacketBufferSize();
        this.records = ByteBuffer.allocate(2 * record).limit(0);
        this.opened = ByteBuffer.allocate(2 * record).limit(0);
        this.sealed = ByteBuffer.allocate(record);
    }

    /** Agrees with the peer. */
    static TlsConnection begin(Socket socket, SSLEngine engine) throws IOException {
        TlsConnection connection = new TlsConnection(socket, engine);
        try {
            connection.agree();
            return connection;
        } catch (SSLException e) {
            connection.sayWhy();
            throw e;
        }
    }

    @Override
    public Optional<X509Certificate> peerCertificate() throws IOException {
        return Optional.of((X509Certificate) engine.getSession().getPeerCertificates()[0]);
    }

    private void agree() throws IOException {
        engine.beginHandshake();
        HandshakeStatus next = engine.getHandshakeStatus();
        while (next != HandshakeStatus.FINISHED) {
            next = switch (next) {
                case NEED_WRAP -> say().getHandshakeStatus();
                case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> hear();
                case NEED_TASK -> {
                    engine.getDelegatedTask().run();
                    yield engine.getHandshakeStatus();
                }
                default -> throw new SSLException("the peer ended the handshake");
            };
        }
    }

    private SSLEngineResult say() throws IOException {
        sealed.clear();
        SSLEngineResult result = engine.wrap(NOTHING, sealed);
        to.write(sealed.array(), 0, sealed.position());
        return result;
    }

    private HandshakeStatus hear() throws IOException {
        SSLEngineResult result = open();
        if (result.getStatus() == Status.BUFFER_UNDERFLOW && !fill()) {
            throw new SSLException("the peer ended the connection in the handshake", new EOFException());
        }
        return result.getHandshakeStatus();
    }

    /** The peer is told what is wrong, if it still listens. */
    private void sayWhy() {
        engine.closeOutbound();
        try {
            while (say().bytesProduced() > 0) {
                // Until there is no more of it.
            }
        } catch (IOException e) {
            // It does not.
        }
    }

    @Override
    public Socket socket() {
        return socket;
    }

    @Override
    public InputStream in() {
        return in;
    }

    @Override
    public OutputStream out() {
        return out;
    }

    @Override
    public ByteBuffer seal(ByteBuffer bytes) throws SSLException {
        sealed.clear();
        while (bytes.hasRemaining()) {
            switch (engine.wrap(bytes, sealed).getStatus()) {
                case BUFFER_OVERFLOW ->
                    sealed = ByteBuffer.allocate(2 * sealed.capacity()).put(sealed.flip());
                case CLOSED -> throw new SSLException("the connection has ended");
                default -> {}
            }
        }
        return sealed.flip();
    }

    /** Opens the next record, if all of it is there and nothing of the one before is left. */
    private SSLEngineResult open() throws SSLException {
        opened.clear();
        try {
            return engine.unwrap(records, opened);
        } finally {
            opened.flip();
        }
    }

    /** Takes what there is on the socket, and waits if there is nothing; false at the end. */
    private boolean fill() throws IOException {
        records.compact();
        int read = 0;
        try {
            read = from.read(records.array(), records.position(), records.remaining());
        } finally {
            records.position(records.position() + Math.max(0, read)).flip();
        }
        return read >= 0;
    }

    /** Whether something can be read; opens the records that are there until one says something. */
    private boolean isReady() throws SSLException {
        while (!opened.hasRemaining()) {
            if (!records.hasRemaining() || open().bytesConsumed() == 0) {
                return false;
            }
        }
        return true;
    }

    private final class Opened extends InputStream {

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        /** Takes as much as is there, as a socket does: small records come together. */
        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            while (length > 0 && !isReady()) {
                if (engine.isInboundDone() || !fill()) {
                    return -1;
                }
            }
            int taken = 0;
            while (taken < length && isReady()) {
                int some = Math.min(length - taken, opened.remaining());
                opened.get(bytes, offset + taken, some);
                taken += some;
            }
            return taken;
        }

        @Override
        public int available() throws IOException {
            while (!isReady()) {
                if (from.available() == 0 || !fill()) {
                    return 0;
                }
            }
            return opened.remaining();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    private final class Sealed extends OutputStream {

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one});
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            for (int at = 0; at < length; at += PIECE) {
                ByteBuffer piece = seal(ByteBuffer.wrap(bytes, offset + at, Math.min(PIECE, length - at)));
                to.write(piece.array(), 0, piece.limit());
            }
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
