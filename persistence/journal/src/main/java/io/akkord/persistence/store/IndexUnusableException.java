package io.akkord.persistence.store;

import org.jspecify.annotations.Nullable;

/** The index of a journal cannot be read or written, and trying again will not help. */
public final class IndexUnusableException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public IndexUnusableException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
