package io.akkord.stream.internal.task;

import io.akkord.stream.internal.job.Edge;
import io.akkord.stream.internal.plan.TimeRules;
import io.akkord.stream.internal.source.Intake;
import java.util.List;

/**
 * Where the records of a stage go.
 *
 * @param tables the names of the stream's lookup tables
 * @param since sinks get nothing before this time, to which the stream was rewound
 * @param skipIds the identifiers of the records that an operator has skipped
 */
public record Routing(
        List<Edge> edges,
        List<String> tables,
        int parallelism,
        boolean skipsPoison,
        boolean keepsDropped,
        long since,
        List<String> skipIds,
        TimeRules time) {

    /** The part of a stage's result that holds its {@link Dropped}. */
    public static final int DROPPED = 0;

    /** The part that holds an {@link Intake} or an {@link OperatorTask.Outcome}. */
    public static final int OUTCOME = 1;

    /** The part that holds the records of an edge for a partition. A sink has only partition 0. */
    public int part(int edge, int partition) {
        return 2 + edges.subList(0, edge).stream().mapToInt(this::width).sum() + partition;
    }

    int width(Edge edge) {
        return edge instanceof Edge.ToSink ? 1 : parallelism;
    }
}
