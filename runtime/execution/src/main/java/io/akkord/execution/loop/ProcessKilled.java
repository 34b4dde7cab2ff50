package io.akkord.execution.loop;

/** Unwinds the stack of code whose simulated process has died. */
public final class ProcessKilled extends Error {
    private static final long serialVersionUID = 1L;

    ProcessKilled(String process) {
        super(process + " has stopped", null, false, false);
    }
}
