package io.akkord.simulation.check;

import java.util.function.Supplier;

/** Says when something does not hold. */
public final class Checks {

    private Checks() {}

    /** Runs a simulation, and reports an exception as a violation of {@link Invariant#NO_ERROR}. */
    public static void requireNoError(Runnable simulation) {
        try {
            simulation.run();
        } catch (RuntimeException failure) {
            throw new Violation(Invariant.NO_ERROR, "unexpected " + failure, failure);
        }
    }

    public static void require(Invariant invariant, boolean holds, Supplier<String> otherwise) {
        if (!holds) {
            throw new Violation(invariant, otherwise.get(), null);
        }
    }
}
