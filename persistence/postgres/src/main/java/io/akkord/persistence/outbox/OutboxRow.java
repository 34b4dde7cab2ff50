package io.akkord.persistence.outbox;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.outbox.OutboxRequest;
import java.util.Optional;

/** A row of the outbox in a backup. Its encoding ends with a checksum, which also reveals a row that changed while it was read. */
public record OutboxRow(
        long id,
        String graphKey,
        boolean isSignal,
        long transaction,
        byte[] request,
        boolean isRefused,
        String problem) {

    public byte[] encode() {
        byte[] body = new PackedWriter()
                .signed(id)
                .text(graphKey)
                .oneByte(isSignal ? 1 : 0)
                .signed(transaction)
                .bytes(request)
                .oneByte(isRefused ? 1 : 0)
                .text(problem)
                .toBytes();
        return new PackedWriter()
                .bytes(body)
                .fixedLong(SegmentCodec.digest(body))
                .toBytes();
    }

    /** Returns nothing unless the bytes are an intact row. */
    public static Optional<OutboxRow> decode(byte[] bytes) {
        try {
            PackedReader whole = new PackedReader(bytes);
            byte[] body = whole.bytes();
            PackedReader in = new PackedReader(body);
            return whole.fixedLong() == SegmentCodec.digest(body)
                    ? Optional.of(new OutboxRow(
                            in.signed(),
                            in.text(),
                            in.oneByte() == 1,
                            in.signed(),
                            in.bytes(),
                            in.oneByte() == 1,
                            in.text()))
                    : Optional.empty();
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** Returns the hash of the sent code that the request needs. A malformed request needs none, because it is refused. */
    public Optional<String> program() {
        try {
            return OutboxRequest.decode(request) instanceof OutboxRequest.Start start
                    ? Optional.of(SegmentCodec.decode(start.content()).program().hash())
                            .filter(hash -> !hash.isEmpty())
                    : Optional.empty();
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }
}
