package io.akkord.execution.value;

import io.akkord.api.OperationRefusedException;
import java.util.Arrays;
import java.util.ConcurrentModificationException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The encoded state of a mutable value at one time. Immutable. */
public final class FrozenValue {

    private static final int MAX_SMALL_BYTES = 1024;

    private final ValueCodec codec;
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

    public boolean isLarge() {
        return small == null;
    }

    public long size() {
        return small != null ? small.length : Objects.requireNonNull(digest).size();
    }

    /** Whether the value has this state. */
    public boolean matches(Object value) {
        try {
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
