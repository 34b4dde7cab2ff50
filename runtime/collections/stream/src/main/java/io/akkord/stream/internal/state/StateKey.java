package io.akkord.stream.internal.state;

import io.akkord.api.StableHash;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.bag.internal.exchange.Keys;
import java.util.Arrays;
import java.util.Comparator;

/** A user's key with its bytes. Two are equal if their canonical bytes are. */
public final class StateKey {
    /** The order of keys in the store. */
    public static final Comparator<StateKey> STORED_ORDER = Comparator.comparingLong(StateKey::order)
            .thenComparing(key -> key.stored(new PackedWriter(), PartitionState.NO_SUFFIX), Arrays::compareUnsigned);

    private final Object value;
    private final int hash;
    private final byte[] canonical;
    private final byte[] encoded;

    /** @param encoded is empty if the key can be decoded from its canonical bytes */
    StateKey(Object value, int hash, byte[] canonical, byte[] encoded) {
        this.value = value;
        this.hash = hash;
        this.canonical = canonical;
        this.encoded = encoded;
    }

    static int hashOf(Object key) {
        return (int) (Keys.hash(key) >>> Integer.SIZE);
    }

    /** Each partition has a contiguous range of hashes, so any parallelism is just another cut. */
    public static int partitionOf(Object key, int partitions) {
        return partitionOfHash(hashOf(key), partitions);
    }

    static int partitionOfHash(int hash, int partitions) {
        return StableHash.spread((long) hash << Integer.SIZE, partitions);
    }

    public Object value() {
        return value;
    }

    /** Ascends with the partition, whatever the parallelism is. */
    public long order() {
        return Integer.toUnsignedLong(hash);
    }

    public byte[] canonical() {
        return canonical;
    }

    byte[] encoded() {
        return encoded;
    }

    byte[] stored(PackedWriter start, byte[] suffix) {
        return start.fixedInt(hash).sized(canonical).raw(suffix).toBytes();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof StateKey that && Arrays.equals(canonical, that.canonical);
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
