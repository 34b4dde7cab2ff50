package io.akkord.core.await;

/** Tells why a schedule did not start a run. Journals store the names, and snapshots the order. */
public enum DropCause {
    MISSED("missed while the schedule was down or paused"),
    OVERLAP("skipped because the previous run had not ended"),
    LIMIT("beyond the limit of " + WaitingRuns.MOST + " waiting runs"),
    CLOCK("not yet due after the clock was set back"),
    REFUSED("refused at submission");

    private final String text;

    DropCause(String text) {
        this.text = text;
    }

    /** Follows a number of runs in a message. */
    public String text() {
        return text;
    }
}
