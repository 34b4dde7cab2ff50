package io.akkord.simulation.check;

import java.nio.ByteBuffer;

/**
 * The result of a simulated task: a number that depends on the task, its literals and its inputs' values.
 *
 * @param bytes size of its encoded form
 */
public record Value(long number, long bytes) {

    /** Begins the number of a task's result; {@code nonce} is 0 for pure tasks. */
    public static long begin(Tasks tasks, int task, long nonce) {
        return mix(mix(task + 1, nonce), tasks.salt(task));
    }

    /** Goes on with the value of the next input. */
    public static long mix(long number, long input) {
        long mixed = (number * 31 + input) * 0x9E3779B97F4A7C15L;
        return mixed ^ (mixed >>> 29);
    }

    static int digest(long number) {
        return (int) (number ^ (number >>> 32));
    }

    public int digest() {
        return digest(number);
    }

    /** One of so many parts. */
    public Value part(int index, long count) {
        return new Value(mix(number, index), Math.max(1, bytes / count));
    }

    public byte[] encode(int length) {
        return ByteBuffer.allocate(length).putLong(number).array();
    }

    public static long number(byte[] encoded) {
        return ByteBuffer.wrap(encoded).getLong();
    }
}
