package io.akkord.samples.orders;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** An order, whose number says what happens to it. Odd ones are written step by step. */
record Order(int number) {

    /** What happens to an order, with its result and the steps that the ledger must have for it. */
    enum Fate {
        APPROVED("shipped", Set.of("reserve", "charge", "ship")),
        REJECTED("rejected", Set.of("reserve", "charge", "refund", "release")),
        EXPIRED("expired", Set.of("reserve", "charge", "refund", "release")),
        DECLINED("declined 51", Set.of("reserve", "release")),
        CANCELLED("cancelled", Set.of("reserve", "charge", "refund", "release"));

        final String result;
        final Set<String> steps;

        Fate(String result, Set<String> steps) {
            this.result = result;
            this.steps = steps;
        }
    }

    String name() {
        return "order-" + number;
    }

    Fate fate() {
        return Fate.values()[number / 2 % Fate.values().length];
    }

    boolean isSignalled() {
        return fate() == Fate.APPROVED || fate() == Fate.REJECTED;
    }

    /** A cancellation may come before any step, but each step that has happened must be compensated. */
    boolean isRightWith(String result, Set<String> steps) {
        boolean isCompensated = fate().steps.containsAll(steps)
                && (!steps.contains("reserve") || steps.contains("release"))
                && (!steps.contains("charge") || steps.contains("refund"));
        return result.equals(fate().result) && (fate() == Fate.CANCELLED ? isCompensated : steps.equals(fate().steps));
    }

    /** Describes how a result and the ledger differ from this order's fate, if they do. */
    Optional<String> violation(String result, Map<String, Map<String, Set<String>>> tokens) {
        Set<String> steps = tokens.getOrDefault(name(), Map.of()).keySet();
        return isRightWith(result, steps)
                ? Optional.empty()
                : Optional.of(name() + " should be " + fate().result + ", and is " + result + " after " + steps);
    }
}
