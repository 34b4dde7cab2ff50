package io.akkord.stream.internal.task;

import io.akkord.api.Operation1;
import io.akkord.api.OperationRefusedException;
import io.akkord.bag.internal.flow.RecordFunction;
import io.akkord.stream.connect.SourceRecord;
import io.akkord.stream.internal.Outages;
import io.akkord.stream.internal.operator.Values;
import io.akkord.stream.internal.plan.Decoders;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** A source's decoder, opened for one task. */
final class RecordDecoder {
    private interface Decoding {
        Object apply(SourceRecord raw, UnaryOperator<byte[]> toUtf8) throws Exception;
    }

    private final boolean isUsers;
    private final Decoding function;
    private boolean mayBeImmutable = true;

    @SuppressWarnings("NullAway") // a user's decoder gets null for a tombstone
    RecordDecoder(Decoders.Decoder decoder) {
        this.isUsers = decoder instanceof Decoders.Own || decoder instanceof Decoders.Whole;
        if (decoder instanceof Decoders.Whole whole) {
            Operation1<SourceRecord, Object> ofRecord = whole.function().get();
            this.function = (raw, toUtf8) -> ofRecord.apply(raw);
        } else {
            RecordFunction<byte[], Object> ofBytes = decoder.open();
            this.function = (raw, toUtf8) -> ofBytes.apply(isUsers ? raw.value() : toUtf8.apply(valueOf(raw)));
        }
    }

    private static byte[] valueOf(SourceRecord raw) {
        byte[] value = raw.value();
        if (value == null) {
            throw new IllegalArgumentException(
                    "it is a tombstone, which has no value. Streams.records and Streams.read pass it to your decoder");
        }
        return value;
    }

    Object decode(SourceRecord raw, UnaryOperator<byte[]> toUtf8) throws Exception {
        return Objects.requireNonNull(function.apply(raw, toUtf8), "the decoded record is null");
    }

    /** The record for a further edge. A mutable one is decoded again, because it may have been changed, or may have no copy. */
    @SuppressWarnings("ReferenceEquality") // only an immutable value is its own copy
    Object again(Object decoded, SourceRecord raw, UnaryOperator<byte[]> toUtf8) throws Exception {
        try {
            mayBeImmutable = mayBeImmutable && Values.copy(decoded) == decoded;
        } catch (OperationRefusedException noCopy) {
            mayBeImmutable = false;
        }
        return mayBeImmutable ? decoded : decode(raw, toUtf8);
    }

    boolean isOutage(Exception failure) {
        return isUsers && Outages.isOfCodec(failure);
    }
}
