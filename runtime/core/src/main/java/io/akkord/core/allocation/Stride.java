package io.akkord.core.allocation;

/**
 * One party's use of slots, by which parties take turns in proportion to their weights. This is start-time fair queueing (Goyal, Vin
 * and Cheng 1996) for tasks of unknown length: use is charged while a task runs, and each occupied slot is assumed to stay occupied
 * for a while. A party pays only for the time in which another one waits, and earns nothing while it needs nothing.
 */
final class Stride {
    private static final double LOOKAHEAD_SECONDS = 10;

    /** Bounds the debt that tasks of hours leave behind. */
    private static final double MOST_DEBT_SECONDS = 60;

    /** The virtual time of the parties that compete with each other. */
    static final class Clock {
        private double now;
        private int waiting;

        boolean hasWaiting() {
            return waiting > 0;
        }
    }

    private final Clock clock;
    private double weight;
    private double slots;
    private double pass;
    private long chargedNanos;
    private int waiting;

    Stride(Clock clock, double weight) {
        this.clock = clock;
        this.weight = weight;
        this.pass = clock.now;
    }

    /** The party with the smallest key goes next. */
    double key(long nowNanos) {
        advance(nowNanos);
        return pass + slots * LOOKAHEAD_SECONDS / weight;
    }

    /** Whether this party would go before the other one if it had so many slots less. */
    boolean isWithin(double tolerance, Stride other, long nowNanos) {
        return key(nowNanos) - tolerance * LOOKAHEAD_SECONDS / weight <= other.key(nowNanos);
    }

    void occupy(double change, long nowNanos) {
        advance(nowNanos);
        slots = slots + change < 1e-6 ? 0 : slots + change;
    }

    private void advance(long nowNanos) {
        charge(slots * (nowNanos - chargedNanos) / 1e9);
        chargedNanos = nowNanos;
    }

    void charge(double slotSeconds) {
        if (clock.waiting > waiting) {
            double most = clock.now + (MOST_DEBT_SECONDS + slots * LOOKAHEAD_SECONDS) / weight;
            pass = Math.max(pass, Math.min(most, pass + slotSeconds / weight));
        }
    }

    /** One of the party's graphs begins to wait if the change is 1, and ends its wait if it is -1. */
    void waits(int change) {
        pass = waiting == 0 ? Math.max(pass, clock.now) : pass;
        waiting += change;
        clock.waiting += change;
    }

    int waiting() {
        return waiting;
    }

    void served() {
        clock.now = Math.max(clock.now, pass);
    }

    void weigh(double value) {
        weight = value;
    }
}
