package io.akkord.execution.transfer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;

/** Carries out a {@link PartsRequest}. A result that fails does not affect the others. Used by one thread at a time. */
final class PartsFetch<T> {

    private final PartsRequest request;
    private final Intake<T> each;
    private final ObjIntConsumer<List<T>> arrived;
    private final Map<Integer, Throwable> failures = new TreeMap<>();

    /** The position of the first result without an outcome. */
    private int next;

    PartsFetch(PartsRequest request, Intake<T> each, ObjIntConsumer<List<T>> arrived) {
        this.request = request;
        this.each = each;
        this.arrived = arrived;
    }

    /** Returns the failures by position. After {@link Wire.Busy}, another call continues where this one stopped. */
    Map<Integer, Throwable> run(PeerConnections connections, InetSocketAddress peer, long askedNanos) {
        while (next < request.tasks().length) {
            try {
                connections.use(peer, askedNanos, this::exchange);
            } catch (PeerConnections.NotReached | SocketTimeoutException e) {
                TransferException failure = connections.failure(peer, request.at(next), e);
                while (next < request.tasks().length) {
                    failures.put(next++, failure);
                }
            } catch (IOException e) {
                failures.put(next, connections.failure(peer, request.at(next), e));
                next++;
            } catch (Wire.Busy e) {
                throw e;
            } catch (RuntimeException | OutOfMemoryError e) {
                failures.put(next++, e);
            }
        }
        return failures;
    }

    private int exchange(PeerConnection connection) throws IOException {
        int end = PartsWire.endOfBatch(request, next);
        int status = connection.ask(out -> PartsWire.writeBatch(out, request, next, end));
        receive(connection, status);
        while (next < end) {
            receive(connection, connection.in().readUnsignedByte());
        }
        return end;
    }

    private void receive(PeerConnection connection, int status) throws IOException {
        Wire.Answer<List<T>> answer =
                Wire.readResponse(status, connection.in(), PartsWire.intake(request.parts()[next].length, each));
        try {
            arrived.accept(answer.orThrow(connection.peer(), request.at(next)), next);
        } catch (TransferException e) {
            failures.put(next, e);
        }
        next++;
    }
}
