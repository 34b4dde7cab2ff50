package io.akkord.execution.transfer;

import io.akkord.core.broadcast.Broadcast;
import io.akkord.execution.value.ValueCodec;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The receiver's side of the protocol of {@link Broadcasts}. A relay's copy counts only if it has the digest of what the holder sent.
 * Any failure of a relay leads to another source, so the caller sees only failures of the holder. Used by one thread at a time.
 */
final class RelayedFetch<T> {

    private static final Logger log = LoggerFactory.getLogger(RelayedFetch.class);
    private static final int MOST_RELAYS_TRIED = 4;

    private final PeerConnections connections;
    private final Wire.Request request;
    private final Relay receiver;
    private final Intake<T> intake;
    private final Consumer<T> keep;
    private int relaysLeft = MOST_RELAYS_TRIED;
    private @Nullable Relay source;

    /** Negative until the result is kept. */
    private long size = -1;

    private boolean isReporting;

    RelayedFetch(PeerConnections connections, RelayRequest request, Intake<T> intake, Consumer<T> keep) {
        this.connections = connections;
        this.request = new Wire.Request(request.graph(), request.task());
        this.receiver = request.receiver();
        this.intake = intake;
        this.keep = keep;
    }

    /** May be called again after {@link Wire.Busy}. */
    RelayRequest.Delivery run(InetSocketAddress holder, long askedNanos) {
        boolean isOffered = false;
        while (size < 0) {
            isReporting = false;
            try {
                isOffered = connections.use(holder, askedNanos, this::exchange);
            } catch (IOException e) {
                // A lost report costs the holder a relay at most.
                if (!isReporting) {
                    throw connections.failure(holder, request, e);
                }
            }
        }
        return new RelayRequest.Delivery(source, size, isOffered);
    }

    private boolean exchange(PeerConnection holder) throws IOException {
        int status = holder.ask(out -> {
            writeRequest(out, Wire.RELAYABLE);
            receiver.writeTo(out);
            out.writeBoolean(relaysLeft > 0);
        });
        DataInputStream in = holder.in();
        if (status == Wire.FROM_RELAY && relaysLeft > 0) {
            return report(holder, fetchFrom(Relay.readFrom(in), new ValueCodec.Digest(in.readInt(), in.readLong())));
        }
        boolean hasTurn = status == Wire.FROM_HOLDER;
        keep(Wire.readResponse(hasTurn ? in.readUnsignedByte() : status, in, intake), holder.peer());
        return hasTurn && report(holder, Broadcast.Outcome.RECEIVED);
    }

    private void writeRequest(DataOutputStream out, int kind) throws IOException {
        Wire.write(out, new Wire.Head(kind, request.graph()));
        out.writeInt(request.task());
    }

    private void keep(Wire.Answer<T> answer, InetSocketAddress from) {
        keep.accept(answer.orThrow(from, request));
        size = answer.digest().size();
    }

    private boolean report(PeerConnection holder, Broadcast.Outcome outcome) throws IOException {
        isReporting = true;
        holder.tell(out -> out.writeByte(Broadcasts.OUTCOMES.indexOf(outcome)));
        return holder.in().readBoolean();
    }

    private Broadcast.Outcome fetchFrom(Relay relay, ValueCodec.Digest expected) {
        relaysLeft--;
        InetSocketAddress address = InetSocketAddress.createUnresolved(relay.host(), relay.port());
        try {
            keep(connections.use(address, System.nanoTime(), connection -> copy(connection, expected)), address);
            source = relay;
            return Broadcast.Outcome.RECEIVED;
        } catch (IOException | TransferException e) {
            log.debug(
                    "worker {} did not relay the result of task {}: {}",
                    relay.workerId(),
                    request.task(),
                    e.toString());
            return Broadcast.Outcome.SOURCE_FAILED;
        } catch (RuntimeException e) {
            // The intake has refused the copy. Only the holder's bytes can show whether the result itself is at fault.
            relaysLeft = 0;
            return Broadcast.Outcome.ABANDONED;
        }
    }

    private Wire.Answer<T> copy(PeerConnection relay, ValueCodec.Digest expected) throws IOException {
        int status = relay.ask(out -> writeRequest(out, Wire.COPY));
        Wire.Answer<T> answer = Wire.readResponse(status, relay.in(), (body, length) -> {
            if (length != expected.size()) {
                throw new ProtocolException("the copy has " + length + " bytes instead of " + expected.size());
            }
            return intake.take(body, length);
        });
        if (status == Wire.FOUND && !answer.digest().equals(expected)) {
            throw new ProtocolException("the copy has a different checksum than the holder's result");
        }
        return answer;
    }
}
