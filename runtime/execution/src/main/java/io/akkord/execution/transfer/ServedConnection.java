package io.akkord.execution.transfer;

import io.akkord.execution.handshake.Connection;
import io.akkord.execution.handshake.Handshake;
import io.akkord.execution.handshake.NotAdmittedException;
import io.akkord.execution.handshake.RefusalLog;
import io.akkord.execution.log.LogFields;
import io.akkord.execution.value.encoded.EncodedValue;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One connection of the server: requests and responses in turn, until the peer ends it or breaks the protocol. */
final class ServedConnection {

    private static final Logger log = LoggerFactory.getLogger(ServedConnection.class);
    private static final int HANDSHAKE_MILLIS = 10_000;
    private static final int IDLE_MILLIS = 60_000;
    private static final int HEADER_BYTES = 1024;

    private final Socket socket;
    private final Handshake handshake;
    private final ResultSource source;
    private final @Nullable OtherProtocol other;

    ServedConnection(Socket socket, Handshake handshake, ResultSource source, @Nullable OtherProtocol other) {
        this.other = other;
        this.socket = socket;
        this.handshake = handshake;
        this.source = source;
    }

    void run() {
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(HANDSHAKE_MILLIS);
            Connection agreed = handshake.accept(socket);
            socket.setSoTimeout(IDLE_MILLIS);
            serve(agreed);
        } catch (NotAdmittedException | SSLException e) {
            RefusalLog.log(socket.getRemoteSocketAddress(), e);
        } catch (EOFException | SocketException e) {
            log.debug("transfer connection of {} was ended: {}", socket.getRemoteSocketAddress(), e.toString());
        } catch (IOException e) {
            log.info("transfer connection of {} ends: {}", socket.getRemoteSocketAddress(), e.toString());
        }
    }

    private void serve(Connection agreed) throws IOException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(agreed.in(), HEADER_BYTES));
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(agreed.out(), HEADER_BYTES));
        while (true) {
            int magic = in.readInt();
            if (other != null && magic == other.magic()) {
                other.serve(agreed, in);
                return;
            }
            Wire.Request request = Wire.readRequest(magic, in);
            write(out, request, respond(request));
        }
    }

    /** It is too late to answer with what goes wrong now. */
    private static void write(DataOutputStream out, Wire.Request request, Wire.Response response) throws IOException {
        try {
            Wire.write(out, response);
        } catch (RuntimeException | OutOfMemoryError e) {
            throw new IOException(
                    "the result of task " + request.task() + " of graph " + request.graph() + " could not be sent", e);
        }
    }

    private Wire.Response respond(Wire.Request request) {
        try {
            return find(request)
                    .map(found -> new Wire.Response(Wire.FOUND, found))
                    .orElseGet(() -> new Wire.Response(Wire.MISSING, EncodedValue.of(new byte[0])));
        } catch (RuntimeException | OutOfMemoryError e) {
            try (LogFields fields = LogFields.of(request.graph(), request.task())) {
                log.warn("the result of task {} of graph {} could not be given", request.task(), request.graph(), e);
            }
            return Wire.failure(e.toString());
        }
    }

    private Optional<EncodedValue> find(Wire.Request request) {
        return request.parts().length == 0
                ? source.find(request.graph(), request.task())
                : source.findParts(request.graph(), request.task(), request.parts())
                        .map(PartsWire::body);
    }
}
