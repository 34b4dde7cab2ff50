package io.akkord.persistence.store;

import io.akkord.api.AkkordException;
import org.jspecify.annotations.Nullable;

/**
 * Indicates that the journal cannot be used, for example because it is damaged, unreachable or open in another process.
 * The message states the cause and the remedy in one line.
 */
public sealed class JournalUnavailableException extends AkkordException
        permits HistoryChangedException, JournalOpenElsewhereException, JournalVersionException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message that describes the problem and its remedy. */
    public JournalUnavailableException(String message) {
        super(message);
    }

    /** Creates an exception with a message and an underlying cause, which may be null. */
    public JournalUnavailableException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
