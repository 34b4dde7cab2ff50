package io.akkord.samples.bench.inference;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.api.AkkordException;
import io.akkord.samples.bench.Medians;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Holds what one system has achieved.
 *
 * @param seconds the duration of each measured run
 * @param labels the most probable class of each file in the last run
 */
record Measured(String system, List<Double> seconds, List<Integer> labels) {

    /** The systems round differently, which can decide between two classes that are almost equally probable. */
    private static final double LEAST_AGREEMENT = 0.98;

    static Measured ofPeer(JsonNode line) {
        List<Double> seconds = new ArrayList<>();
        List<Integer> labels = new ArrayList<>();
        line.path("runs").forEach(run -> seconds.add(run.asDouble()));
        line.path("labels").forEach(label -> labels.add(label.asInt()));
        return new Measured(line.path("system").asText(), seconds, labels);
    }

    double imagesPerSecond() {
        return labels.size() / Medians.of(seconds);
    }

    /**
     * Returns the share of the files to which both systems give the same label.
     *
     * @throws AkkordException if the share is too small for them to have done the same work
     */
    double requireAgreement(Measured other) {
        if (other.labels.size() != labels.size()) {
            throw new AkkordException(system + " gave " + labels.size() + " labels, but " + other.system + " gave "
                    + other.labels.size());
        }
        long equal = IntStream.range(0, labels.size())
                .filter(at -> labels.get(at).equals(other.labels.get(at)))
                .count();
        double share = (double) equal / labels.size();
        if (share < LEAST_AGREEMENT) {
            throw new AkkordException(String.format(
                    Locale.ROOT,
                    "%s and %s agree on only %d of %d labels; at least %.0f %% must be equal to compare their rates",
                    system,
                    other.system,
                    equal,
                    labels.size(),
                    100 * LEAST_AGREEMENT));
        }
        return share;
    }
}
