package io.akkord.bag.run;

import io.akkord.api.StableHash;
import io.akkord.bag.flow.Direction;
import io.akkord.bag.flow.Scope;
import java.util.Arrays;
import java.util.Comparator;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** An encoded record with its key. So its size is known, nobody can change it, and merging decodes no record. */
public final class Entry {
    public static final byte[] NOTHING = {};

    /** Brings equal keys together, and the partitions of {@link StableHash#spread} into their order. */
    public static final Comparator<Entry> BY_HASH =
            (a, b) -> a.hash == b.hash ? Arrays.compare(a.key, b.key) : Long.compareUnsigned(a.hash, b.hash);

    /** Headers of this object, its arrays and a decoded key, and its place in a list. */
    private static final int OVERHEAD = 160;

    final byte[] key;
    final byte[] spelling;
    final byte[] value;
    private final long hash;
    private @Nullable Object sortKey;

    /** @param spelling the key as the user gave it, if equal keys have several encodings; else {@link #NOTHING} */
    public Entry(byte[] key, byte[] spelling, byte[] value) {
        this.key = key;
        this.spelling = spelling;
        this.value = value;
        CRC32C checksum = new CRC32C();
        checksum.update(key);
        this.hash = StableHash.mix(checksum.getValue());
    }

    public static Comparator<Entry> byKey(Direction direction, Scope scope) {
        return (a, b) -> direction.compare(a.sortKey(scope), b.sortKey(scope));
    }

    /** Decoded once, and not to be changed. */
    public Object sortKey(Scope scope) {
        if (sortKey == null) {
            sortKey = scope.decode(key);
        }
        return sortKey;
    }

    public byte[] givenKey() {
        return spelling.length == 0 ? key : spelling;
    }

    public byte[] value() {
        return value;
    }

    public Entry withValue(byte[] other) {
        return new Entry(key, spelling, other);
    }

    public boolean hasKeyOf(Entry other) {
        return Arrays.equals(key, other.key);
    }

    public int partitionOf(int partitions) {
        return StableHash.spread(hash, partitions);
    }

    /** Bytes of heap, with the key decoded. */
    public long weight() {
        return OVERHEAD + 4L * key.length + spelling.length + value.length;
    }
}
