package io.akkord.api.internal.scratch;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** This machine's disk did not take temporary data; nothing is wrong with where its bytes came from. */
public final class ScratchException extends IOException {
    public ScratchException(String message, @Nullable Exception cause) {
        super(message, cause);
    }
}
