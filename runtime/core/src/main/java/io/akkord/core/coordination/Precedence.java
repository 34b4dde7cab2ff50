package io.akkord.core.coordination;

import java.nio.ByteBuffer;

/**
 * The position of a task in the line of a limit: a higher priority goes first, and then an earlier submission.
 *
 * @param submittedMillis when the task's graph was submitted; 0 to have the arbiter take the time at which it first hears the ask
 */
public record Precedence(int priority, long submittedMillis) implements Comparable<Precedence> {
    /** In the order of asking. */
    public static final Precedence NONE = new Precedence(0, 0);

    private static final int BYTES = Integer.BYTES + Long.BYTES;

    @Override
    public int compareTo(Precedence other) {
        return priority != other.priority
                ? Integer.compare(other.priority, priority)
                : Long.compare(submittedMillis, other.submittedMillis);
    }

    /** Behind all tasks that wait with the default priority or a higher one. */
    public Precedence yielding() {
        return new Precedence(Math.min(priority, 0), 0);
    }

    byte[] encode() {
        return equals(NONE)
                ? new byte[0]
                : ByteBuffer.allocate(BYTES)
                        .putInt(priority)
                        .putLong(submittedMillis)
                        .array();
    }

    static Precedence decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return bytes.length == BYTES ? new Precedence(in.getInt(), in.getLong()) : NONE;
    }
}
