package io.akkord.execution.value;

import io.akkord.api.OperationRefusedException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.ConcurrentModificationException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The encoded state of a mutable value at one time. Immutable. */
public final class FrozenValue {

    private static final int MAX_SMALL_BYTES = 1024;

    /** Null if only the hash code of the value is known. */
    private final @Nullable ValueCodec codec;

    private final byte @Nullable [] small;
    private final @Nullable KeptPieces large;
    private final ValueCodec.@Nullable Digest digest;

    /** @throws OperationRefusedException if the codec refuses the value */
    public FrozenValue(Object value, ValueCodec codec) {
        this.codec = codec;
        this.small = codec.encodeWithoutBlobs(value, MAX_SMALL_BYTES).orElse(null);
        this.large = small == null ? codec.inPieces(value) : null;
        this.digest = small == null ? codec.digestAndSize(value) : null;
    }

    private FrozenValue(Object value) {
        this.codec = null;
        this.small = hashOf(value);
        this.large = null;
        this.digest = null;
    }

    /** For a value that cannot be encoded yet. It can tell that the value has changed, but not restore it. */
    public static FrozenValue ofHashCode(Object value) {
        return new FrozenValue(value);
    }

    private static byte[] hashOf(Object value) {
        return ByteBuffer.allocate(Integer.BYTES)
                .putInt(Arrays.deepHashCode(new Object[] {value}))
                .array();
    }

    public boolean isLarge() {
        return small == null;
    }

    public long size() {
        return small != null ? small.length : Objects.requireNonNull(digest).size();
    }

    /** Whether the value has this state. */
    public boolean matches(Object value) {
        try {
            if (codec == null) {
                return Arrays.equals(hashOf(value), small);
            }
            if (small == null) {
                return codec.digestAndSize(value).equals(digest);
            }
            Optional<byte[]> present = codec.encodeWithoutBlobs(value, MAX_SMALL_BYTES);
            return present.isPresent() && Arrays.equals(present.get(), small);
        } catch (OperationRefusedException | ConcurrentModificationException _) {
            // The second is thrown by a view of a list that has changed.
            return false;
        }
    }

    /** Returns a new object with this state, of the classes that a codec has. */
    public Object thaw(ValueCodec classes) {
        if (codec == null) {
            throw new OperationRefusedException(
                    "a value has changed since its task was built, and could not be serialized then;"
                            + " give the task a copy, or start the session that can serialize it before you build the task");
        }
        return Objects.requireNonNull(
                small == null
                        ? classes.decodeOwn(Objects.requireNonNull(large).duplicate())
                        : classes.decodeOwn(small));
    }

    /** Two states of a large value are equal only if they are one object. */
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (small != null && other instanceof FrozenValue that && Arrays.equals(small, that.small));
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(small);
    }
}
