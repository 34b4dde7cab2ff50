package io.akkord.api.scratch;

import java.io.IOException;

/** This machine's disk did not take a blob; nothing is wrong with where its bytes came from. */
public final class ScratchException extends IOException {
    ScratchException(String message, Exception cause) {
        super(message, cause);
    }
}
