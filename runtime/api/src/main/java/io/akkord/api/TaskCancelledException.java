package io.akkord.api;

/** A task has no value because it was {@linkplain TaskFuture#cancel cancelled}, or one that it needs was. Its graph goes on. */
public final class TaskCancelledException extends AkkordException {
    private static final long serialVersionUID = 1L;

    public TaskCancelledException(String message) {
        super(message);
    }
}
