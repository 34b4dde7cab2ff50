package io.akkord.learn.vision;

import io.akkord.api.Operation1;
import io.akkord.api.Portable;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A user's function in a decoder. Its captured values are decoded once for each copy of the decoder, and not for each image. */
final class UserFunction<T> {

    private final Portable<Operation1<NetworkOutput, T>> function;
    private transient volatile @Nullable Operation1<NetworkOutput, T> cached;

    UserFunction(Operation1<NetworkOutput, T> function) {
        this.function = Portable.of(function);
    }

    T apply(NetworkOutput output) throws Exception {
        Operation1<NetworkOutput, T> resolved = cached;
        if (resolved == null) {
            resolved = function.get();
            cached = resolved;
        }
        return Objects.requireNonNull(resolved.apply(output), "the function of a decoder must not return null");
    }
}
