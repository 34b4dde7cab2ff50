package io.akkord.stream.mqtt;

import io.akkord.stream.internal.StreamLog;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Appends the messages of one connection to the log, and notes there what the broker has lost. For one thread.
 *
 * <p>A gap in the packet ids counts as a loss unless the broker is known not to be Mosquitto; see {@link BrokerKind}. Because
 * brokers may use a number again, an equal number and content do not prove that a message is a duplicate, and none is left
 * out.
 */
final class LogWriter {

    private static final int PACKET_IDS = 65_535;
    private static final int MOST_CLAIMS = 5;

    /** Brokers that number each connection anew begin at 1, or behind a few reserved ids. */
    private static final int MAX_FIRST_ID = 64;

    private final MessageLog log;
    private final MqttTopics source;
    private LogSegment.Session session;
    private long end;
    private boolean hasSeenPacket;

    /** The id of this connection's first message that is no repetition, or 0. */
    private int firstId;

    private LogWriter(MessageLog log, MqttTopics source, LogSegment claim) {
        this.log = log;
        this.source = source;
        this.session = claim.session();
        this.end = claim.end();
    }

    /**
     * Appends a segment without messages, after which the previous writer can append nothing. The caller must be connected
     * already. The broker has then ended the previous connection, so whatever was acknowledged on it is in the log.
     */
    static LogWriter claim(MqttTopics source, LogSurvey stored, boolean hasSession) throws IOException {
        for (int attempt = 0; attempt < MOST_CLAIMS; attempt++) {
            Optional<LogSegment> newest = stored.log().newest();
            LogSegment claim =
                    newest.isPresent() ? after(newest.get(), source, stored, hasSession) : first(source, hasSession);
            if (stored.log().append(claim)) {
                return new LogWriter(stored.log(), source, claim);
            }
        }
        throw new IOException("another worker keeps writing to " + stored.log().label());
    }

    private static LogSegment first(MqttTopics source, boolean hasSession) {
        if (hasSession) {
            StreamLog.warn("The log of " + source.label() + " is new, but the broker already has its session. If"
                    + " another client uses this id, each of them gets only some of the messages.");
        }
        String id = UUID.randomUUID().toString();
        return new LogSegment(
                0,
                new LogSegment.Session(id, source.clientId(), source.filters(), BrokerKind.UNKNOWN, 0),
                "",
                List.of());
    }

    private static LogSegment after(LogSegment newest, MqttTopics source, LogSurvey stored, boolean hasSession) {
        LogSegment.Session known = newest.session();
        long read = stored.position(known.logId());
        boolean continues = hasSession && known.clientId().equals(source.clientId());
        String loss = "";
        if (read > newest.end()) {
            loss = stored.log().label() + " ends at offset " + newest.end() + ", but was read up to " + read
                    + ", so its newest files are gone and unread messages may be lost";
        } else if (!continues) {
            loss = "the broker does not have the session that " + stored.log().label()
                    + " was read from, so messages for "
                    + source.label() + " may be lost. The session has expired, the client id has changed, or the broker"
                    + " was restarted without persistence";
        }
        List<String> filters = Stream.concat(known.filters().stream(), source.filters().stream())
                .distinct()
                .toList();
        LogSegment.Session session = new LogSegment.Session(
                known.logId(),
                source.clientId(),
                filters,
                continues ? known.broker() : BrokerKind.UNKNOWN,
                loss.isEmpty() ? known.lastPacket() : 0);
        return new LogSegment(Math.max(read, newest.end()), session, loss, List.of());
    }

    LogSegment.Session session() {
        return session;
    }

    long end() {
        return end;
    }

    /**
     * Makes messages durable, and returns false if another writer has taken the log over.
     *
     * @param filters those that the session may be subscribed to now
     * @param told what the settings or the broker itself say about it
     */
    boolean append(List<Message> messages, List<String> filters, BrokerKind told) throws IOException {
        BrokerKind broker = told.orElse(session.broker());
        int last = session.lastPacket();
        long dropped = 0;
        for (Message message : messages) {
            Message.Packet packet = message.packet();
            if (packet.id() != 0) {
                int skipped = skipped(last, packet);
                broker = skipped > 0 && startsOver(last, packet.id()) ? broker.orElse(BrokerKind.OTHER) : broker;
                dropped += skipped;
                last = packet.id();
                hasSeenPacket = true;
                firstId = firstId == 0 && !packet.isRepeated() ? last : firstId;
            }
        }
        LogSegment segment = new LogSegment(
                end,
                new LogSegment.Session(session.logId(), session.clientId(), filters, broker, last),
                dropped > 0 ? drops(broker, dropped) : "",
                messages.stream().map(Message::bytes).toList());
        if (!log.append(segment)) {
            return false;
        }
        session = segment.session();
        end = segment.end();
        return true;
    }

    /** A connection may begin with repetitions of stored messages, whose numbers lie shortly before the last one. */
    private int skipped(int last, Message.Packet packet) {
        int skipped = Math.floorMod(packet.id() - last - 1, PACKET_IDS);
        return last == 0 || (!hasSeenPacket && packet.isRepeated() && skipped > PACKET_IDS / 2) ? 0 : skipped;
    }

    /** Whether the broker has gone back to its first id, as those do that number each connection anew or reuse free ids. */
    private boolean startsOver(int last, int id) {
        return id <= Math.min(last, MAX_FIRST_ID) && (firstId == 0 || id == firstId);
    }

    private String drops(BrokerKind broker, long count) {
        String skipped = " has skipped " + count + " packet ids of " + source.label();
        String causes = " Its queue was full, they have expired, or another client with this id has taken them."
                + " To make room for a backlog, raise max_queued_messages and max_queued_bytes";
        return switch (broker) {
            case MOSQUITTO -> "Mosquitto" + skipped + ", so messages are lost." + causes;
            case UNKNOWN ->
                "The broker" + skipped + ", and does not tell its name. If it is Mosquitto, messages are lost." + causes
                        + ". For another broker, put mosquitto=false into the file passed to withSettings";
            case OTHER -> "";
        };
    }
}
