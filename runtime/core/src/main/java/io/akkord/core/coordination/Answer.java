package io.akkord.core.coordination;

/**
 * What became of an {@link Ask}.
 *
 * @param ask its number
 * @param number the token of a grant, or the length of a queue
 * @param value what was read, taken, or found instead of the expected; empty for none
 */
public record Answer(long ask, Outcome outcome, long number, byte[] value) {

    public enum Outcome {
        DONE,
        /** It was the last try, another value was found, or the permit has ended. */
        DENIED,
        /** The lock of its fence is not held. */
        FENCED,
        /** There is no room for its value. */
        FULL,
        /** The arbiter does not know the ask. If that is because the lease has ended, it may have been done all the same. */
        UNKNOWN
    }

    static Answer of(long ask, Outcome outcome) {
        return new Answer(ask, outcome, 0, new byte[0]);
    }

    public boolean done() {
        return outcome == Outcome.DONE;
    }
}
