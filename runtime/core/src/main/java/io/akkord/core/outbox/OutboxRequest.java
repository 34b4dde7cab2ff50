package io.akkord.core.outbox;

import io.akkord.api.Durability;
import io.akkord.api.GraphOptions;
import io.akkord.api.Ordering;
import io.akkord.api.ShardingStrategy;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** A start or a signal in the outbox. It fixes all that identifies it, so its graph recognizes a repeated delivery. */
public sealed interface OutboxRequest {

    int MOST_BYTES = 4 << 20;
    int PART_BYTES = 128 << 10;

    /** The first byte of a stored request. Another layout needs another number. */
    int START = 1;

    int SIGNAL = 2;

    /** Returns the encoded tasks or the encoded value. */
    byte[] content();

    /** Returns the command that carries a part of the content. An index beyond the last part means the last part. */
    GraphCommand command(int index, Optional<Long> timeline, Recipient<ClientReply> replyTo);

    byte[] encode();

    /** @throws IllegalArgumentException if the bytes are not a request */
    static OutboxRequest decode(byte[] bytes) {
        PackedReader in = new PackedReader(bytes);
        int kind = in.oneByte();
        return switch (kind) {
            case START -> Start.read(in);
            case SIGNAL -> new Signal(in.fixedLong(), in.text(), readTexts(in), in.bytes());
            default -> throw new IllegalArgumentException("the request has the unknown format " + kind);
        };
    }

    /** The components are those of {@link GraphCommand.SubmitGraph}. */
    record Start(GraphOptions options, Optional<String> inheritedPool, long life, byte[] content)
            implements OutboxRequest {

        @Override
        public GraphCommand command(int index, Optional<Long> timeline, Recipient<ClientReply> replyTo) {
            int last = lastPart(content);
            return index < last
                    ? new GraphCommand.SubmitPart(0, index, part(content, index), replyTo)
                    : new GraphCommand.SubmitGraph(
                            last + 1,
                            SegmentCodec.digest(content),
                            options,
                            false,
                            life,
                            part(content, last),
                            replyTo,
                            inheritedPool,
                            timeline);
        }

        @Override
        public byte[] encode() {
            PackedWriter out = new PackedWriter()
                    .oneByte(START)
                    .text(options.sharding().name())
                    .text(options.ordering().name())
                    .text(options.durability().name())
                    .oneByte(options.failFast() ? 1 : 0)
                    .oneByte(options.fuse() ? 1 : 0)
                    .fixedLong(options.seed())
                    .unsigned(options.weight())
                    .fixedLong(Double.doubleToLongBits(options.speculation()));
            writeTexts(out, options.pool().stream().toList());
            writeTexts(out, options.priority().map(String::valueOf).stream().toList());
            writeTexts(out, inheritedPool.stream().toList());
            return out.fixedLong(life).bytes(content).toBytes();
        }

        private static Start read(PackedReader in) {
            GraphOptions options = new GraphOptions(
                    Optional.empty(),
                    ShardingStrategy.valueOf(in.text()),
                    Ordering.valueOf(in.text()),
                    Durability.valueOf(in.text()),
                    in.oneByte() == 1,
                    in.oneByte() == 1,
                    in.fixedLong(),
                    in.unsignedInt(),
                    Double.longBitsToDouble(in.fixedLong()),
                    readTexts(in).stream().findFirst(),
                    readTexts(in).stream().findFirst().map(Integer::valueOf));
            return new Start(options, readTexts(in).stream().findFirst(), in.fixedLong(), in.bytes());
        }
    }

    /** The components are those of {@link GraphCommand.SendSignal}. */
    record Signal(long id, String name, List<String> types, byte[] content) implements OutboxRequest {

        @Override
        public GraphCommand command(int index, Optional<Long> timeline, Recipient<ClientReply> replyTo) {
            int last = lastPart(content);
            return index < last
                    ? new GraphCommand.SignalPart(id, index, part(content, index), replyTo)
                    : new GraphCommand.SendSignal(
                            id,
                            name,
                            types,
                            last + 1,
                            SegmentCodec.digest(content),
                            part(content, last),
                            replyTo,
                            timeline);
        }

        @Override
        public byte[] encode() {
            PackedWriter out = new PackedWriter().oneByte(SIGNAL).fixedLong(id).text(name);
            writeTexts(out, types);
            return out.bytes(content).toBytes();
        }
    }

    static int lastPart(byte[] bytes) {
        return (bytes.length - 1) / PART_BYTES;
    }

    static byte[] part(byte[] bytes, int index) {
        return Arrays.copyOfRange(bytes, index * PART_BYTES, Math.min(bytes.length, (index + 1) * PART_BYTES));
    }

    private static void writeTexts(PackedWriter out, List<String> texts) {
        out.unsigned(texts.size());
        texts.forEach(out::text);
    }

    private static List<String> readTexts(PackedReader in) {
        List<String> texts = new ArrayList<>();
        for (int left = in.unsignedInt(); left > 0; left--) {
            texts.add(in.text());
        }
        return List.copyOf(texts);
    }
}
