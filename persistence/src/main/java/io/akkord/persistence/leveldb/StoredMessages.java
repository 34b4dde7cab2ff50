package io.akkord.persistence.leveldb;

import akka.persistence.PersistentRepr;
import akka.persistence.serialization.MessageFormats;
import akka.protobufv3.internal.ByteString;
import akka.protobufv3.internal.InvalidProtocolBufferException;
import akka.protobufv3.internal.UnsafeByteOperations;
import io.akkord.persistence.chain.JournalRecord;
import io.akkord.persistence.chain.JournalRecordSerializer;
import io.akkord.persistence.store.JournalEntry;
import java.util.Optional;

/** What Akka stores for an event: its protobuf message {@code PersistentMessage} around the payload. */
final class StoredMessages {

    private StoredMessages() {}

    static JournalEntry parse(byte[] value, long sequenceNumber) throws InvalidProtocolBufferException {
        MessageFormats.PersistentMessage message = MessageFormats.PersistentMessage.parseFrom(value);
        MessageFormats.PersistentPayload payload = message.getPayload();
        return new JournalEntry(
                sequenceNumber,
                payload.getSerializerId(),
                payload.getPayload().toByteArray(),
                message.getWriterUuid(),
                message.getTimestamp());
    }

    /** The bytes that Akka would store, without its search for serializers; empty unless the event is a plain record. */
    static Optional<byte[]> bytes(PersistentRepr event) {
        if (!(event.payload() instanceof JournalRecord record)
                || !event.manifest().isEmpty()
                || event.metadata().isDefined()) {
            return Optional.empty();
        }
        JournalEntry entry = new JournalEntry(
                event.sequenceNr(), JournalRecordSerializer.IDENTIFIER, record.bytes(), event.writerUuid(), event.timestamp());
        return Optional.of(bytes(event.persistenceId(), entry));
    }

    static byte[] bytes(String persistenceId, JournalEntry event) {
        MessageFormats.PersistentPayload.Builder payload = MessageFormats.PersistentPayload.newBuilder()
                .setSerializerId(event.serializer())
                .setPayload(UnsafeByteOperations.unsafeWrap(event.payload()))
                .setPayloadManifest(ByteString.copyFromUtf8(JournalRecordSerializer.EVENT));
        return MessageFormats.PersistentMessage.newBuilder()
                .setPayload(payload)
                .setSequenceNr(event.sequenceNumber())
                .setPersistenceId(persistenceId)
                .setWriterUuid(event.writer())
                .setTimestamp(event.wallMillis())
                .build()
                .toByteArray();
    }
}
