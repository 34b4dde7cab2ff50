package io.akkord.persistence.leveldb;

import akka.persistence.PersistentRepr;
import akka.persistence.serialization.MessageFormats.PersistentMessage;
import akka.persistence.serialization.MessageFormats.PersistentPayload;
import akka.protobufv3.internal.CodedOutputStream;
import akka.protobufv3.internal.InvalidProtocolBufferException;
import akka.protobufv3.internal.WireFormat;
import io.akkord.persistence.chain.JournalRecord;
import io.akkord.persistence.chain.JournalRecordSerializer;
import io.akkord.persistence.store.JournalEntry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** What Akka stores for an event: its protobuf message {@code PersistentMessage} around the payload. */
final class StoredMessages {

    private static final byte[] MANIFEST = JournalRecordSerializer.EVENT.getBytes(StandardCharsets.UTF_8);

    private StoredMessages() {}

    static JournalEntry parse(byte[] value, long sequenceNumber) throws InvalidProtocolBufferException {
        PersistentMessage message = PersistentMessage.parseFrom(value);
        PersistentPayload payload = message.getPayload();
        return new JournalEntry(
                sequenceNumber,
                payload.getSerializerId(),
                payload.getPayload().toByteArray(),
                message.getWriterUuid(),
                message.getTimestamp());
    }

    /** The bytes that Akka would store, without its search for serializers; empty unless the event is a plain record. */
    static Optional<byte[]> bytes(PersistentRepr event, long wallMillis) {
        if (!(event.payload() instanceof JournalRecord record)
                || !event.manifest().isEmpty()
                || event.metadata().isDefined()) {
            return Optional.empty();
        }
        JournalEntry entry = new JournalEntry(
                event.sequenceNr(), JournalRecordSerializer.IDENTIFIER, record.bytes(), event.writerUuid(), wallMillis);
        return Optional.of(bytes(event.persistenceId(), entry));
    }

    /** It writes the fields one by one, because the builders of Akka's messages cost several times as much. */
    static byte[] bytes(String persistenceId, JournalEntry event) {
        byte[] id = persistenceId.getBytes(StandardCharsets.UTF_8);
        byte[] writer = event.writer().getBytes(StandardCharsets.UTF_8);
        int payload = CodedOutputStream.computeInt32Size(
                        PersistentPayload.SERIALIZERID_FIELD_NUMBER, event.serializer())
                + CodedOutputStream.computeByteArraySize(PersistentPayload.PAYLOAD_FIELD_NUMBER, event.payload())
                + CodedOutputStream.computeByteArraySize(PersistentPayload.PAYLOADMANIFEST_FIELD_NUMBER, MANIFEST);
        byte[] bytes = new byte
                [CodedOutputStream.computeUInt32Size(PersistentMessage.PAYLOAD_FIELD_NUMBER, payload)
                        + payload
                        + CodedOutputStream.computeInt64Size(
                                PersistentMessage.SEQUENCENR_FIELD_NUMBER, event.sequenceNumber())
                        + CodedOutputStream.computeByteArraySize(PersistentMessage.PERSISTENCEID_FIELD_NUMBER, id)
                        + CodedOutputStream.computeByteArraySize(PersistentMessage.WRITERUUID_FIELD_NUMBER, writer)
                        + CodedOutputStream.computeSInt64Size(
                                PersistentMessage.TIMESTAMP_FIELD_NUMBER, event.wallMillis())];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        try {
            out.writeTag(PersistentMessage.PAYLOAD_FIELD_NUMBER, WireFormat.WIRETYPE_LENGTH_DELIMITED);
            out.writeUInt32NoTag(payload);
            out.writeInt32(PersistentPayload.SERIALIZERID_FIELD_NUMBER, event.serializer());
            out.writeByteArray(PersistentPayload.PAYLOAD_FIELD_NUMBER, event.payload());
            out.writeByteArray(PersistentPayload.PAYLOADMANIFEST_FIELD_NUMBER, MANIFEST);
            out.writeInt64(PersistentMessage.SEQUENCENR_FIELD_NUMBER, event.sequenceNumber());
            out.writeByteArray(PersistentMessage.PERSISTENCEID_FIELD_NUMBER, id);
            out.writeByteArray(PersistentMessage.WRITERUUID_FIELD_NUMBER, writer);
            out.writeSInt64(PersistentMessage.TIMESTAMP_FIELD_NUMBER, event.wallMillis());
        } catch (IOException e) {
            throw new IllegalStateException("the size of an event was computed wrongly", e);
        }
        out.checkNoSpaceLeft();
        return bytes;
    }
}
