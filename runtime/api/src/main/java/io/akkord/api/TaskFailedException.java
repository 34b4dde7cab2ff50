package io.akkord.api;

import java.util.List;

/**
 * Indicates that a task has failed. The cause is the exception that the task threw, with its original type, message,
 * fields, stack trace and causes. If that exception cannot be reconstructed in this JVM, the cause is a
 * {@link RemoteException}.
 */
public final class TaskFailedException extends AkkordException {
    private static final long serialVersionUID = 1L;

    private final String key;
    private final String node;
    private final int attempt;
    private final List<String> inputs;

    /** Creates an exception for a task that failed on the given node with the given cause. */
    public TaskFailedException(String key, String node, int attempt, List<String> inputs, Throwable cause) {
        super(
                "task " + key + " failed on " + node + ", attempt " + attempt + ", inputs " + inputs + ": "
                        + text(cause),
                cause);
        this.key = key;
        this.node = node;
        this.attempt = attempt;
        this.inputs = List.copyOf(inputs);
    }

    /** Exceptions of a user's own class may throw when they are asked for their text. */
    private static String text(Throwable cause) {
        try {
            return cause.toString();
        } catch (RuntimeException e) {
            return cause.getClass().getName() + " (its toString() threw "
                    + e.getClass().getName() + ")";
        }
    }

    /** Returns the key of the task that threw the exception. */
    public String key() {
        return key;
    }

    /** Returns the address of the node on which the last attempt ran. */
    public String node() {
        return node;
    }

    /** Returns the number of the attempt that failed, starting at 1. */
    public int attempt() {
        return attempt;
    }

    /** Returns the keys of up to the first 20 inputs of the failed task. */
    public List<String> inputs() {
        return inputs;
    }
}
