package io.akkord.api.internal.stream;

import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Session;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a round says about its stream beyond {@link io.akkord.api.internal.StreamFigures}. It is stored as a map, so that it can gain entries.
 *
 * @param losses the number of accepted losses
 * @param waitsFor the sources, sinks and lookup tables that are not available, or the empty string
 * @param held the number of records that wait for the watermark
 * @param heldBy the split that holds them back
 * @param warning what keeps failing although the stream goes on, or the empty string
 * @param takeover changes whenever the stream is started, resumed or rewound, and is empty if that is not known
 */
public record StreamDetails(
        long stateBytes,
        long losses,
        String waitsFor,
        long held,
        Optional<String> heldBy,
        String warning,
        String takeover) {

    /** The name of that output. */
    public static final String OUTPUT = "details";

    public static final StreamDetails NONE = new StreamDetails(0, 0, "", 0, Optional.empty(), "", "");

    /** Starts the message of a round that waits for the millisecond before the next one. */
    private static final String TIMER_OF_ROUND = "task timer#";

    /** Those of the last completed round. */
    public static StreamDetails of(Session session, List<GraphStatus> rounds) {
        return rounds.stream()
                .filter(round -> round.state() == GraphStatus.State.COMPLETED)
                .reduce((older, newer) -> newer)
                .map(round -> of(session, round))
                .orElse(NONE);
    }

    private static StreamDetails of(Session session, GraphStatus round) {
        try {
            return of((Map<?, ?>) Results.await(session.attach(round.id()).result(OUTPUT)));
        } catch (GraphNotFoundException noSuchOutput) {
            // A round of release 0.2 has none. If the round itself is gone, this throws again.
            Results.await(session.attach(round.id()).status());
            return NONE;
        }
    }

    /** The inverse of {@link #toOutput}. */
    public static StreamDetails of(Map<?, ?> output) {
        return new StreamDetails(
                number(output, "stateBytes"),
                number(output, "losses"),
                String.valueOf(output.get("waitsFor")),
                number(output, "held"),
                Optional.ofNullable(output.get("heldBy")).map(String::valueOf).filter(split -> !split.isEmpty()),
                Objects.toString(output.get("warning"), ""),
                Objects.toString(output.get("takeover"), ""));
    }

    private static long number(Map<?, ?> output, String name) {
        return output.get(name) instanceof Long value ? value : 0;
    }

    public Map<String, Object> toOutput() {
        return Map.of(
                "stateBytes",
                stateBytes,
                "losses",
                losses,
                "waitsFor",
                waitsFor,
                "held",
                held,
                "heldBy",
                heldBy.orElse(""),
                "warning",
                warning,
                "takeover",
                takeover);
    }

    /** Says what holds up a running stream: first what its newest round reports, and then what these details do. */
    public Optional<String> message(GraphStatus newest) {
        return Stream.of(
                        newest.message()
                                .filter(text -> !text.startsWith(TIMER_OF_ROUND))
                                .orElse(""),
                        waitsFor.isEmpty() ? "" : "it waits for " + waitsFor,
                        warning)
                .filter(part -> !part.isEmpty())
                .reduce((first, second) -> first + "; " + second);
    }
}
