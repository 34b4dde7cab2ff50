package io.akkord.execution.instance;

/** Ends the run of a slot whose task may not begin, because the {@link TaskGate} holds its graph. No code of the user's sees it. */
public final class HeldBackException extends Exception {
    private static final long serialVersionUID = 1L;

    public HeldBackException() {
        super("the application is not ready", null, false, false);
    }
}
