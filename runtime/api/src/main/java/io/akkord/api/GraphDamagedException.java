package io.akkord.api;

/**
 * Indicates that a graph's journal is damaged. The message reports the affected sequence number and explains how to
 * repair the journal.
 */
public final class GraphDamagedException extends AkkordException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public GraphDamagedException(String message) {
        super(message);
    }
}
