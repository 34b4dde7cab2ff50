package io.akkord.stream.internal.state;

import io.akkord.api.AkkordException;
import io.akkord.api.internal.StateCodec;
import io.akkord.api.internal.TaskCodec;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.bag.internal.exchange.Keys;
import io.akkord.stream.value.StreamException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Converts keys and entries to bytes and back, and notes the classes that it writes. */
final class EntryCodec {
    private final TaskCodec canonical = TaskCodec.current();
    private final StateCodec codec = StateCodec.current();
    private final Set<Class<?>> keyClasses = new HashSet<>();
    private final Set<Class<?>> valueClasses = new HashSet<>();

    StateKey key(Object value) {
        boolean isCanonical = value instanceof String || value instanceof Long;
        return new StateKey(
                value,
                StateKey.hashOf(value),
                isCanonical ? canonical.encode(value) : Keys.bytes(value, canonical),
                isCanonical ? PartitionState.NO_SUFFIX : codec.encodeState(value, keyClasses));
    }

    byte[] encode(StateKey key, StateEntry entry) {
        PackedWriter out =
                new PackedWriter().sized(key.encoded()).oneByte(entry.role()).oneByte(entry.numbers().length);
        for (long number : entry.numbers()) {
            out.signed(number);
        }
        return out.raw(codec.encodeState(entry.value(), valueClasses)).toBytes();
    }

    StateEntry entry(byte[] bytes) {
        PackedReader in = new PackedReader(bytes);
        in.sized();
        int role = in.oneByte();
        long[] numbers = new long[in.oneByte()];
        Arrays.setAll(numbers, index -> in.signed());
        return new StateEntry(role, decode(in.rest()), numbers);
    }

    PartitionState.Row row(Map.Entry<byte[], byte[]> stored) {
        PackedReader in = KeySpace.atHash(stored.getKey());
        int hash = in.fixedInt();
        byte[] bytes = in.sized();
        byte[] encoded = new PackedReader(stored.getValue()).sized();
        StateKey key = new StateKey(decode(encoded.length == 0 ? bytes : encoded), hash, bytes, encoded);
        return new PartitionState.Row(key, in.rest(), entry(stored.getValue()));
    }

    /** The failure is not that of a record, so it must never be skipped as poison. */
    private Object decode(byte[] bytes) {
        try {
            return Objects.requireNonNull(codec.decodeState(bytes));
        } catch (AkkordException e) {
            throw new StreamException("the stored state cannot be read with these classes: " + e.getMessage(), e);
        }
    }

    StateSchema schema() {
        return StateSchema.of(keyClasses, valueClasses);
    }
}
