package io.akkord.actors.measure;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.akkord.api.internal.UnicodeText;
import java.io.UncheckedIOException;
import java.util.Optional;

/** Measurements travel and lie as lines of JSON, which coordinators keep unread. For any thread. */
public final class MeasurementLines {

    private static final ObjectMapper JSON = new ObjectMapper()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

    private MeasurementLines() {}

    /** With its line end. */
    public static String line(Measurement measurement) {
        try {
            return UnicodeText.escapeLoneSurrogates(JSON.writeValueAsString(measurement)) + "\n";
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Empty for a line that is torn, or of a kind that only a later release knows. */
    public static Optional<Measurement> parse(String line) {
        try {
            return Optional.ofNullable(JSON.readValue(line, Measurement.class));
        } catch (JsonProcessingException unreadable) {
            return Optional.empty();
        }
    }
}
