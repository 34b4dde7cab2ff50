package io.akkord.cluster.cli.graph;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.api.internal.StreamFigures;
import io.akkord.api.internal.stream.StreamDetails;
import io.akkord.cluster.cli.output.HumanFormat;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.TextTable;
import io.akkord.cluster.node.ClusterAccess;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What commands show of a stream.
 *
 * @param message why it does not run, or what it waits for
 */
public record StreamListEntry(
        String name,
        StreamFigures.State state,
        StreamFigures figures,
        StreamDetails details,
        Optional<String> message) {

    /** The streams of which a graph is among these, each under the last such graph. */
    static Map<GraphId, StreamListEntry> among(List<GraphStatus> graphs, ClusterAccess access) {
        Map<String, GraphId> listed = new LinkedHashMap<>();
        graphs.forEach(
                graph -> StandingGraphs.streamOf(graph.id().value()).ifPresent(name -> listed.put(name, graph.id())));
        Map<GraphId, StreamListEntry> entries = new LinkedHashMap<>();
        listed.forEach((name, graph) -> of(name, access.session(), () -> StandingGraphs.rounds(access.session(), name))
                .ifPresent(entry -> entries.put(graph, entry)));
        return entries;
    }

    /** Empty if this user may not read it, or its graph was deleted in this moment. */
    public static Optional<StreamListEntry> of(String name, Session session, Supplier<List<GraphStatus>> oldestFirst) {
        try {
            List<GraphStatus> rounds = oldestFirst.get();
            StreamFigures figures = StreamFigures.of(session, rounds);
            StreamDetails details = StreamDetails.of(session, rounds);
            return rounds.stream().reduce((older, newer) -> newer).map(newest -> of(name, newest, figures, details));
        } catch (AkkordException deletedOrForbidden) {
            return Optional.empty();
        }
    }

    public static StreamListEntry of(String name, GraphStatus newest, StreamFigures figures, StreamDetails details) {
        StreamFigures.State state = figures.stateWith(newest);
        Optional<String> message = state == StreamFigures.State.RUNNING ? details.message(newest) : newest.message();
        return new StreamListEntry(name, state, figures, details, message);
    }

    /** The figures of a stream that has stopped still have the rate of its last round. */
    private double rate() {
        return state == StreamFigures.State.RUNNING ? figures.rate() : 0;
    }

    public Json json() {
        return Json.object()
                .put("name", name)
                .put("state", state.name())
                .put("rate", rate())
                .put("lag", figures.lag())
                .put("watermark", figures.watermark().map(Instant::toString))
                .put("read", figures.read())
                .put("written", figures.written())
                .put("late", figures.late())
                .put("poison", figures.poison())
                .put("asOf", figures.asOf().map(Instant::toString))
                .put("losses", details.losses())
                .put("stateBytes", details.stateBytes())
                .put("held", details.held())
                .put("heldBy", details.heldBy())
                .put("message", message);
    }

    /** A table, followed by a line for each message. */
    public static String text(Collection<StreamListEntry> lines) {
        TextTable table = new TextTable(
                "STREAM",
                "STATE",
                ">RECORDS/S",
                ">LAG",
                "WATERMARK",
                ">READ",
                ">WRITTEN",
                ">LATE",
                ">POISON",
                "AS OF",
                ">LOSSES",
                ">STATE SIZE");
        StringBuilder messages = new StringBuilder();
        for (StreamListEntry line : lines) {
            StreamFigures figures = line.figures;
            table.add(
                    line.name,
                    line.state,
                    Math.round(line.rate()),
                    figures.lag(),
                    figures.watermark().map(Instant::toString).orElse(""),
                    figures.read(),
                    figures.written(),
                    figures.late(),
                    figures.poison(),
                    figures.asOf()
                            .map(time -> time.truncatedTo(ChronoUnit.SECONDS).toString())
                            .orElse(""),
                    line.details.losses(),
                    HumanFormat.bytes(line.details.stateBytes()));
            // A message may quote a record, whose control characters would be commands to the terminal.
            Optional<String> held = line.details
                    .heldBy()
                    .map(split -> line.details.held() + " records are held back by the watermark of " + split);
            line.message
                    .or(() -> held)
                    .ifPresent(text -> messages.append(
                            System.lineSeparator() + line.name + ": " + text.replaceAll("\\p{Cc}", " ")));
        }
        return table.toString() + messages;
    }
}
