package io.akkord.core.graph.growth;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.core.collection.IntColumn;
import io.akkord.core.collection.IntList;
import io.akkord.core.graph.LiteralBlock;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.message.Failure;
import io.akkord.core.message.FailureTypes;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A view of the tasks that have no numbers yet, for who walks through a whole graph. A <i>vertex</i> is the number of a task, or,
 * negative, the complement of the id of a late one. Ids follow from the journal as numbers do.
 */
public final class LateTasks {
    /** How {@code ValueCodec} marks a string. */
    private static final int TEXT = 10;

    private final Map<Integer, LateTask> late;
    private final IntColumn placed;
    private final IntList lastPlaced;
    private final LongUnaryOperator follow;

    private final Map<Integer, Long> cleanUps;
    private final Constituents constituents;

    LateTasks(
            Map<Integer, LateTask> late,
            IntColumn placed,
            IntList lastPlaced,
            LongUnaryOperator follow,
            Map<Integer, Long> cleanUps,
            Constituents constituents) {
        this.constituents = constituents;
        this.cleanUps = cleanUps;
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

    /**
     * The vertices that one was made of, although it may not read them: the inputs that a choice has dropped, the growing tasks for
     * which its inputs stand, what it has returned, the tasks that it has called for, and its clean-up.
     */
    public IntStream constituents(int vertex) {
        LongStream sources = vertex >= 0
                ? constituents.of(vertex)
                : LongStream.concat(
                        Arrays.stream(of(vertex).inputs),
                        Stream.ofNullable(cleanUps.get(~vertex)).mapToLong(Long::longValue));
        return sources.mapToInt(LateTasks::vertex).map(each -> each < 0 && number(each) >= 0 ? number(each) : each);
    }

    /** The call that has brought it, as in {@link CallTable#of}. */
    public int call(int vertex) {
        return of(vertex).call;
    }

    /** Whether it is no task, but the request for the result of its only input. */
    public boolean isOutput(int vertex) {
        return of(vertex).isOutput();
    }

    /** Of a choice that has not been made, the kind of its operation; empty for every other vertex. */
    public Optional<OperationSpec.Kind> choice(int vertex) {
        return Optional.ofNullable(vertex < 0 ? late.get(~vertex) : null).map(task -> task.choice);
    }

    /** Whether a vertex is an open choice that recovers from this failure, or takes it over into another call. */
    public boolean recovers(int vertex, Failure failure) {
        OperationSpec.Kind kind = choice(vertex).orElse(null);
        if (kind != OperationSpec.Kind.RECOVER) {
            return kind == OperationSpec.Kind.REUSE;
        }
        PackedReader type = new PackedReader(
                LiteralBlock.decode(of(vertex).literals).getFirst().value());
        return type.oneByte() == TEXT && FailureTypes.isA(failure, type.text());
    }

    /** The vertex that stands for the result of the clean-up of a cancelled choice; empty if none has begun. */
    public OptionalInt cleanUpOf(int vertex) {
        Long source = vertex < 0 ? cleanUps.get(~vertex) : null;
        return source == null ? OptionalInt.empty() : OptionalInt.of(vertex(follow.applyAsLong(source)));
    }

    /** The same, of all clean-ups that have begun. */
    public IntStream cleanUps() {
        return cleanUps.values().stream()
                .mapToInt(source -> vertex(follow.applyAsLong(source)))
                .sorted();
    }

    /** The id that the next late task gets. */
    public int nextId() {
        return placed.size();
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
