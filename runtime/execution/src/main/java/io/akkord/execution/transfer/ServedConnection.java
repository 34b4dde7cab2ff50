package io.akkord.execution.transfer;

import io.akkord.core.broadcast.Broadcast;
import io.akkord.execution.handshake.Connection;
import io.akkord.execution.handshake.Handshake;
import io.akkord.execution.handshake.NotAdmittedException;
import io.akkord.execution.handshake.RefusalLog;
import io.akkord.execution.log.LogFields;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.encoded.EncodedValue;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One connection of the server: requests and responses in turn, until the peer ends it or breaks the protocol. */
final class ServedConnection {

    private static final Logger log = LoggerFactory.getLogger(ServedConnection.class);
    private static final int HANDSHAKE_MILLIS = 10_000;
    private static final int IDLE_MILLIS = 60_000;
    private static final int HEADER_BYTES = 1024;
    private static final int RESPONSE_BYTES = 16 * 1024;

    /** Small responses from a slow store are flushed this often, so that the client does not time out. */
    private static final long MOST_SILENT_NANOS = 1_000_000_000L;

    private final ServerLoad.Seat seat;
    private final ServerLoad load;
    private final ResultSource source;
    private final Broadcasts broadcasts;

    ServedConnection(ServerLoad.Seat seat, ServerLoad load, ResultSource source, Broadcasts broadcasts) {
        this.broadcasts = broadcasts;
        this.seat = seat;
        this.load = load;
        this.source = source;
    }

    void run(Handshake handshake, Map<Integer, OtherProtocol> others) {
        Socket socket = seat.socket;
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(HANDSHAKE_MILLIS);
            Connection agreed = handshake.accept(socket);
            socket.setSoTimeout(IDLE_MILLIS);
            serve(agreed, others);
        } catch (NotAdmittedException | SSLException e) {
            RefusalLog.log(socket.getRemoteSocketAddress(), e);
        } catch (EOFException | SocketException | ClosedChannelException e) {
            log.debug("transfer connection of {} was ended: {}", socket.getRemoteSocketAddress(), e.toString());
        } catch (IOException e) {
            log.info("transfer connection of {} ends: {}", socket.getRemoteSocketAddress(), e.toString());
        }
    }

    private void serve(Connection agreed, Map<Integer, OtherProtocol> others) throws IOException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(agreed.in(), HEADER_BYTES));
        int magic = in.readInt();
        OtherProtocol other = others.get(magic);
        if (other != null) {
            load.exempt(seat);
            other.serve(agreed, in);
            return;
        }
        DataOutputStream out =
                new DataOutputStream(new BufferedOutputStream(load.metered(seat, agreed.out()), RESPONSE_BYTES));
        while (answer(Wire.readHead(magic, in), in, out)) {
            load.becomeIdle(seat);
            magic = in.readInt();
            load.wake(seat);
        }
        out.writeByte(Wire.BUSY);
        out.flush();
    }

    /** Reads the rest of a request. Returns false, and writes nothing, if the client has to come back later. */
    private boolean answer(Wire.Head head, DataInputStream in, DataOutputStream out) throws IOException {
        List<Wire.Request> requests = Wire.readRequests(head, in);
        return head.kind() == Wire.RELAYABLE
                ? answerRelayable(requests.getFirst(), in, out)
                : send(head.kind(), requests, out);
    }

    private boolean send(int kind, List<Wire.Request> requests, DataOutputStream out) throws IOException {
        if (!load.beginSending(seat, kind == Wire.BATCH || kind == Wire.RELAYABLE)) {
            return false;
        }
        try {
            long flushedNanos = System.nanoTime();
            for (Wire.Request request : requests) {
                write(out, request, respond(kind, request));
                if (System.nanoTime() - flushedNanos > MOST_SILENT_NANOS) {
                    out.flush();
                    flushedNanos = System.nanoTime();
                }
            }
        } finally {
            // If a result breaks the connection, the client must be able to tell which one it was.
            out.flush();
        }
        return true;
    }

    private boolean answerRelayable(Wire.Request request, DataInputStream in, DataOutputStream out) throws IOException {
        Relay receiver = Relay.readFrom(in);
        boolean acceptsRelay = in.readBoolean();
        Broadcasts.OfResult broadcast = source.held(request.graph(), request.task())
                .flatMap(broadcasts::of)
                .orElse(null);
        if (broadcast == null) {
            return send(Wire.RELAYABLE, List.of(request), out);
        }
        Broadcast.Turn<Relay> turn = broadcast.awaitTurn(receiver, acceptsRelay).orElse(null);
        if (turn == null) {
            return false;
        }
        Broadcast.Outcome outcome = Broadcast.Outcome.ABANDONED;
        boolean isRelay;
        try {
            Relay relay = turn.relay();
            if (relay != null) {
                redirect(relay, broadcast.digest(), out);
            } else if (!sendAsHolder(request, broadcast, out)) {
                return false;
            }
            out.flush();
            outcome = readOutcome(in, broadcast.patienceMillis());
        } finally {
            isRelay = broadcast.end(turn, outcome);
        }
        out.writeBoolean(isRelay);
        out.flush();
        return true;
    }

    private static void redirect(Relay relay, ValueCodec.Digest digest, DataOutputStream out) throws IOException {
        out.writeByte(Wire.FROM_RELAY);
        relay.writeTo(out);
        out.writeInt(digest.crc32c());
        out.writeLong(digest.size());
    }

    private boolean sendAsHolder(Wire.Request request, Broadcasts.OfResult broadcast, DataOutputStream out)
            throws IOException {
        if (!load.beginSending(seat, true)) {
            return false;
        }
        Wire.Response response = respond(Wire.RELAYABLE, request);
        out.writeByte(Wire.FROM_HOLDER);
        ValueCodec.Digest digest = write(out, request, response);
        if (response.status() == Wire.FOUND) {
            broadcast.sent(digest);
        }
        load.endSending(seat);
        return true;
    }

    private Broadcast.Outcome readOutcome(DataInputStream in, long patienceMillis) throws IOException {
        seat.socket.setSoTimeout((int) Math.min(Integer.MAX_VALUE, IDLE_MILLIS + patienceMillis));
        int outcome = in.readUnsignedByte();
        seat.socket.setSoTimeout(IDLE_MILLIS);
        if (outcome >= Broadcasts.OUTCOMES.size()) {
            throw new ProtocolException("a transfer with the unknown outcome " + outcome);
        }
        return Broadcasts.OUTCOMES.get(outcome);
    }

    /** It is too late to answer with what goes wrong now. */
    private static ValueCodec.Digest write(DataOutputStream out, Wire.Request request, Wire.Response response)
            throws IOException {
        try {
            return Wire.write(out, response);
        } catch (RuntimeException | OutOfMemoryError e) {
            throw new IOException(
                    "the result of task " + request.task() + " of graph " + request.graph() + " could not be sent", e);
        }
    }

    private Wire.Response respond(int kind, Wire.Request request) {
        try {
            return find(kind, request)
                    .map(found -> new Wire.Response(Wire.FOUND, found))
                    .orElseGet(() -> new Wire.Response(Wire.MISSING, EncodedValue.of(new byte[0])));
        } catch (RuntimeException | OutOfMemoryError e) {
            try (LogFields fields = LogFields.of(request.graph(), request.task())) {
                log.warn("the result of task {} of graph {} could not be served", request.task(), request.graph(), e);
            }
            return Wire.failure(e.toString());
        }
    }

    private Optional<EncodedValue> find(int kind, Wire.Request request) {
        if (kind == Wire.COPY) {
            return source.findCopy(request.graph(), request.task());
        }
        return request.parts().length == 0
                ? source.find(request.graph(), request.task())
                : source.findParts(request.graph(), request.task(), request.parts())
                        .map(PartsWire::body);
    }
}
