package io.akkord.core.graph.growth;

import io.akkord.core.collection.IntColumn;
import io.akkord.core.collection.IntList;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongUnaryOperator;

/**
 * A view of the tasks that have no numbers yet, for who walks through a whole graph. A <i>vertex</i> is the number of a task, or,
 * negative, the complement of the id of a late one. Ids follow from the journal as numbers do.
 */
public final class LateTasks {
    private final Map<Integer, LateTask> late;
    private final IntColumn placed;
    private final IntList lastPlaced;
    private final LongUnaryOperator follow;

    LateTasks(Map<Integer, LateTask> late, IntColumn placed, IntList lastPlaced, LongUnaryOperator follow) {
        this.late = late;
        this.placed = placed;
        this.lastPlaced = lastPlaced;
        this.follow = follow;
    }

    /** For what is still to be returned, the task that is to return it. */
    static int vertex(long source) {
        if (ValueSource.isKnown(source)) {
            return (int) source;
        }
        return ValueSource.isLate(source) ? ~ValueSource.number(source) : ValueSource.number(source);
    }

    /** Their vertices, the oldest first. */
    public int[] all() {
        return late.keySet().stream().sorted().mapToInt(id -> ~id).toArray();
    }

    /** The vertices that one of them reads now, once for each time. */
    public int[] inputs(int vertex) {
        return Arrays.stream(of(vertex).inputs)
                .map(follow)
                .mapToInt(LateTasks::vertex)
                .toArray();
    }

    /** Whether it is no task, but the request for the result of its only input. */
    public boolean isOutput(int vertex) {
        return of(vertex).isOutput();
    }

    private LateTask of(int vertex) {
        return Objects.requireNonNull(late.get(~vertex));
    }

    /** The former vertices of those that the last growth gave numbers. */
    public int[] lastPlaced() {
        return Arrays.stream(lastPlaced.toArray()).map(id -> ~id).toArray();
    }

    /** The number of one that was late. */
    public int number(int vertex) {
        return placed.get(~vertex);
    }
}
