package io.akkord.execution.handshake;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.Optional;

/**
 * A connection whose ends have made sure of each other. One thread may read while another one writes. What goes over it says
 * how long it is: an end in its middle is an error of the reader's protocol.
 */
public interface Connection {

    /** For its options, and to end the connection; its own streams are not for what the ends say to each other. */
    Socket socket();

    /** What the peer says; never waits for as many bytes as are {@link InputStream#available}. */
    InputStream in();

    OutputStream out();

    /** Returns the certificate that the peer has shown. It is empty without TLS. */
    default Optional<X509Certificate> peerCertificate() throws IOException {
        return Optional.empty();
    }

    /**
     * What stands on the socket for these bytes, for who writes there itself, and writes all of it; valid until the next call.
     */
    ByteBuffer seal(ByteBuffer bytes) throws IOException;

    /** One that goes on as it is. */
    record Plain(Socket socket, InputStream in, OutputStream out) implements Connection {

        static Plain of(Socket socket) throws IOException {
            return new Plain(socket, socket.getInputStream(), socket.getOutputStream());
        }

        @Override
        public ByteBuffer seal(ByteBuffer bytes) {
            return bytes;
        }
    }
}
