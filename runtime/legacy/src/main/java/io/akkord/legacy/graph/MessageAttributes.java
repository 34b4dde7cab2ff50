package io.akkord.legacy.graph;

import io.akkord.api.Attributes;
import io.akkord.api.GraphStatus;
import io.akkord.core.attribute.AttributeKeys;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recovers attributes from the messages in which release 0.3 expresses them. */
public final class MessageAttributes {
    private static final Pattern PAUSED = Pattern.compile("(?s)paused by .*? at (\\d{4}-[-\\dT:]+Z)");
    private static final Pattern RETRYING = Pattern.compile("retrying since (\\S+Z): ");
    private static final String UNBEGUN = ". No operation of the graph has run yet";

    private MessageAttributes() {}

    public static Attributes ofStatus(GraphStatus.State state, String message) {
        // The message of a graph that has ended may begin with any text of a user.
        if (state.isFinal()) {
            return Attributes.NONE;
        }
        Attributes found = time(PAUSED, message, GraphStatus.PAUSED_SINCE)
                .or(() -> time(RETRYING, message, GraphStatus.RETRYING_SINCE))
                .orElse(Attributes.NONE);
        return state == GraphStatus.State.RUNNING && message.endsWith(UNBEGUN)
                ? found.with(AttributeKeys.REPLACEABLE, true)
                : found;
    }

    /** Returns the time of a pause of which a snapshot has only the message, or 0. */
    static long pausedMillis(String message) {
        return ofStatus(GraphStatus.State.RUNNING, message)
                .get(GraphStatus.PAUSED_SINCE)
                .map(Instant::toEpochMilli)
                .orElse(0L);
    }

    private static Optional<Attributes> time(Pattern prefix, String message, Attributes.Key<Instant> key) {
        Matcher since = prefix.matcher(message);
        try {
            return since.lookingAt()
                    ? Optional.of(Attributes.NONE.with(key, Instant.parse(since.group(1))))
                    : Optional.empty();
        } catch (DateTimeParseException otherText) {
            return Optional.empty();
        }
    }
}
