package io.akkord.bag.internal.run;

import io.akkord.api.StableHash;
import io.akkord.bag.internal.flow.Direction;
import io.akkord.bag.internal.flow.Feed;
import io.akkord.bag.internal.flow.StageScope;
import java.util.Arrays;
import java.util.Comparator;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** An encoded record with its key. So its size is known, nobody can change it, and merging decodes no record. */
public final class RunEntry {
    public static final byte[] NOTHING = {};

    /** Brings equal keys together, and the partitions of {@link StableHash#spread} into their order. */
    public static final Comparator<RunEntry> BY_HASH =
            (a, b) -> a.hash == b.hash ? Arrays.compare(a.key, b.key) : Long.compareUnsigned(a.hash, b.hash);

    /** Headers of this object, its arrays and a decoded key, and its place in a list. */
    private static final int OVERHEAD = 160;

    final byte[] key;
    final byte[] spelling;
    final byte[] value;
    private final long hash;
    private @Nullable Object sortKey;

    /** @param spelling the key as the user gave it, if equal keys have several encodings; else {@link #NOTHING} */
    public RunEntry(byte[] key, byte[] spelling, byte[] value) {
        this.key = key;
        this.spelling = spelling;
        this.value = value;
        CRC32C checksum = new CRC32C();
        checksum.update(key);
        this.hash = StableHash.mix(checksum.getValue());
    }

    public static Comparator<RunEntry> byKey(Direction direction, StageScope scope) {
        return (a, b) -> direction.compare(a.sortKey(scope), b.sortKey(scope));
    }

    /** Decoded once, and not to be changed. */
    public Object sortKey(StageScope scope) {
        if (sortKey == null) {
            sortKey = scope.decode(key);
        }
        return sortKey;
    }

    /** Whether the next entry {@link #BY_HASH} is that of the one feed, or the other has none. */
    public static boolean isFirst(Feed<RunEntry> one, Feed<RunEntry> other) {
        return !other.hasNext() || (one.hasNext() && BY_HASH.compare(one.peek(), other.peek()) <= 0);
    }

    public byte[] key() {
        return key;
    }

    public byte[] givenKey() {
        return spelling.length == 0 ? key : spelling;
    }

    public byte[] value() {
        return value;
    }

    public RunEntry withValue(byte[] other) {
        return new RunEntry(key, spelling, other);
    }

    public boolean hasKeyOf(RunEntry other) {
        return Arrays.equals(key, other.key);
    }

    /** Whether the next of these entries has this key. */
    public boolean goesOnIn(Feed<RunEntry> rest) {
        return rest.hasNext() && hasKeyOf(rest.peek());
    }

    public int partitionOf(int partitions) {
        return StableHash.spread(hash, partitions);
    }

    /** Bytes of heap, with the key decoded. */
    public long weight() {
        return OVERHEAD + 4L * key.length + spelling.length + value.length;
    }
}
