package io.akkord.stream.internal;

import io.akkord.api.internal.Redaction;
import java.io.IOException;

/** The log of streams. */
public final class StreamLog {
    private static final System.Logger LOG = System.getLogger("io.akkord.stream");

    private StreamLog() {}

    /** A task that is being cancelled logs nothing, because its failures mean nothing. */
    public static void warn(String message) {
        if (!Thread.currentThread().isInterrupted()) {
            LOG.log(System.Logger.Level.WARNING, Redaction.text(message));
        }
    }

    /** Logs why a task will be tried again, and returns the failure for the caller to throw. */
    public static IOException outage(String what, IOException failure) {
        warn("A stream waits for " + what + ": " + failure);
        return failure;
    }
}
