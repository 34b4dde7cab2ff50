package io.akkord.core.admin;

import io.akkord.api.GraphStatus;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes and recognises the beginnings of a status message that say that a graph is paused or has a task that is being retried.
 * They are part of the message, because released clients cannot read a status with further fields or states.
 */
public final class StatusPrefix {
    private static final String PAUSED = "paused by ";
    private static final String RETRYING = "retrying since ";
    private static final Pattern SINCE = Pattern.compile(RETRYING + "(\\S+Z): ");

    private static final Pattern PAUSED_AT = Pattern.compile(PAUSED + "\\S* at ([-\\dT:]+Z)");

    private StatusPrefix() {}

    public static String paused(String by, long sinceMillis) {
        return PAUSED + by + " at " + Instant.ofEpochSecond(sinceMillis / 1000);
    }

    public static String retrying(long sinceMillis) {
        return RETRYING + Instant.ofEpochSecond(sinceMillis / 1000) + ": ";
    }

    /** Whether an operator has paused the graph. */
    public static boolean isPaused(GraphStatus status) {
        return message(status).startsWith(PAUSED);
    }

    /** When the first retry was recorded of the task that has been failing longest. It is empty for a paused graph. */
    public static Optional<Instant> retryingSince(GraphStatus status) {
        return time(SINCE, status);
    }

    public static Optional<Instant> pausedSince(GraphStatus status) {
        return time(PAUSED_AT, status);
    }

    private static Optional<Instant> time(Pattern prefix, GraphStatus status) {
        Matcher since = prefix.matcher(message(status));
        return since.lookingAt() ? Optional.of(Instant.parse(since.group(1))) : Optional.empty();
    }

    /** The message of a graph that has ended may begin with any text of a user. */
    private static String message(GraphStatus status) {
        return status.state().isFinal() ? "" : status.message().orElse("");
    }
}
