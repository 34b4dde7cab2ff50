package io.akkord.stream.mqtt;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.stream.internal.Frame;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One file of a {@link MessageLog}. It is a frame whose first record describes the session, so the newest segment tells
 * the next worker all that it needs.
 *
 * @param first the offset of its first message
 * @param loss what the broker has lost before or among these messages, or the empty string
 */
record LogSegment(long first, Session session, String loss, List<byte[]> messages) {

    private static final int FORMAT = 1;

    /**
     * @param logId tells this log from an earlier one in the same directory
     * @param filters include all that the broker's session may be subscribed to
     * @param lastPacket the packet id of the last stored message that had one, or 0
     */
    record Session(String logId, String clientId, List<String> filters, BrokerKind broker, int lastPacket) {}

    /** A segment without messages takes one offset, because its successor needs another name. */
    long end() {
        return first + Math.max(1, messages.size());
    }

    long size() {
        return messages.stream().mapToLong(message -> message.length).sum();
    }

    byte[] encode() {
        PackedWriter head = new PackedWriter().oneByte(FORMAT).signed(first).sizedText(loss);
        head.sizedText(session.logId()).sizedText(session.clientId());
        head.oneByte(session.broker().ordinal()).signed(session.lastPacket());
        session.filters().forEach(head::sizedText);
        List<byte[]> records = new ArrayList<>(List.of(head.toBytes()));
        records.addAll(messages);
        return Frame.of(records);
    }

    /** Returns nothing if the bytes are not those of the segment with that offset. */
    static Optional<LogSegment> decode(long first, byte[] bytes) {
        return Frame.records(bytes).filter(records -> !records.isEmpty()).flatMap(records -> {
            PackedReader head = new PackedReader(records.get(0));
            if (head.oneByte() != FORMAT || head.signed() != first) {
                return Optional.empty();
            }
            String loss = head.sizedText();
            return Optional.of(new LogSegment(first, session(head), loss, records.subList(1, records.size())));
        });
    }

    private static Session session(PackedReader head) {
        String logId = head.sizedText();
        String clientId = head.sizedText();
        BrokerKind broker = BrokerKind.values()[head.oneByte()];
        int lastPacket = (int) head.signed();
        List<String> filters = new ArrayList<>();
        while (!head.atEnd()) {
            filters.add(head.sizedText());
        }
        return new Session(logId, clientId, List.copyOf(filters), broker, lastPacket);
    }
}
