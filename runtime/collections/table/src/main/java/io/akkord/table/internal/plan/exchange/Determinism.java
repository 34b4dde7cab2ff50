package io.akkord.table.internal.plan.exchange;

/** What a second run of a task gives. Joins, groups and sorts put rows in another order when they spill, which depends on other tasks. */
public enum Determinism {
    NONE,
    SAME_ROWS,
    SAME_ORDER;

    Determinism atMost(Determinism other) {
        return compareTo(other) < 0 ? this : other;
    }

    /** After an operator whose rows depend on the order of those that it is given. */
    Determinism byOrder() {
        return this == SAME_ORDER ? this : NONE;
    }
}
