package io.akkord.api;

/**
 * Indicates that a task has no result because the task or one of its dependencies was
 * {@linkplain TaskFuture#cancel cancelled}. The rest of the graph continues.
 */
public final class TaskCancelledException extends AkkordException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public TaskCancelledException(String message) {
        super(message);
    }
}
