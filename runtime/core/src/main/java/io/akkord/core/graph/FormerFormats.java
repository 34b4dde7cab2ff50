package io.akkord.core.graph;

import io.akkord.api.GraphStatus;
import io.akkord.core.compat.Hindrance;
import io.akkord.core.compat.MessageAttributes;
import io.akkord.core.graph.ProgramCode.ClassVersion;
import java.time.Instant;
import java.util.List;

/** Recovers attributes from what releases 0.2 and 0.3 have stored. Only codecs need it. */
public final class FormerFormats {
    private FormerFormats() {}

    /**
     * A {@link ProgramCode} in the former format. Most attributes are part of the hindrance, and the version of the reader is
     * the fingerprint of a class without a name.
     */
    public record Program(String hash, String hindrance, List<ClassVersion> classes) {

        public ProgramCode current() {
            Hindrance parsed = Hindrance.parse(hindrance);
            List<ClassVersion> named =
                    classes.stream().filter(each -> !each.name().isEmpty()).toList();
            int version = classes.stream()
                    .filter(each -> each.name().isEmpty())
                    .mapToInt(each -> (int) each.fingerprint())
                    .findFirst()
                    .orElse(FormatVersion.OLDEST);
            return new ProgramCode(hash, parsed.whyNotSent(), named, parsed.attributes()).reading(version);
        }
    }

    /** Completes a status that was stored without its attributes. */
    public static GraphStatus withAttributes(GraphStatus status) {
        return status.withAttributes(
                MessageAttributes.ofStatus(status.state(), status.message().orElse("")));
    }

    /** Returns the time of a pause of which a snapshot has only the message. */
    public static long pausedMillis(String message) {
        return MessageAttributes.ofStatus(GraphStatus.State.RUNNING, message)
                .get(GraphStatus.PAUSED_SINCE)
                .map(Instant::toEpochMilli)
                .orElse(0L);
    }
}
