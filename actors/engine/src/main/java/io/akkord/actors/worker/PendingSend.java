package io.akkord.actors.worker;

/** Says what has to be sent once the host's lock is released. */
enum PendingSend {
    NOTHING,
    /** Results that other workers wait for. */
    NEWS,
    /** The same, and completions for supervisors. */
    REPORT;

    PendingSend and(PendingSend other) {
        return compareTo(other) < 0 ? other : this;
    }
}
