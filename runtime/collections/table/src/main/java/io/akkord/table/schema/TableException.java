package io.akkord.table.schema;

import io.akkord.api.AkkordException;

/**
 * Indicates that a query is invalid or has failed, or that a table's files cannot be read or written. The message
 * states the cause and how to resolve it.
 */
public class TableException extends AkkordException {
    /** Creates an exception with the given message. */
    public TableException(String message) {
        super(message);
    }

    /** Creates an exception with the given message and underlying cause. */
    public TableException(String message, Throwable cause) {
        super(message, cause);
    }
}
