package io.akkord.execution.check;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphId;
import io.akkord.api.internal.Redaction;
import io.akkord.core.graph.ExchangeIndex;
import io.akkord.core.supervisor.DryRun;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.event.InlineBatch;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.core.supervisor.state.TaskTable;
import io.akkord.execution.result.ResultSnapshot;
import io.akkord.execution.value.ValueCodec;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A graph as its events describe it, with its stored results. */
public final class StoredGraph {

    /** A value that the check needs is not at hand, which says nothing about the code. */
    static final class UnreadableException extends AkkordException {
        private static final long serialVersionUID = 1L;

        UnreadableException(String message) {
            super(message);
        }
    }

    private final GraphId id;
    private final IntFunction<Optional<byte[]>> checkpoints;
    private final GraphState state;
    private final Map<Integer, byte[]> inline = new HashMap<>();
    private long lastMillis;

    /** @param checkpoints reads a value of the graph that is not in the journal */
    public StoredGraph(GraphId id, IntFunction<Optional<byte[]>> checkpoints) {
        this(id, checkpoints, new GraphState());
    }

    StoredGraph(GraphId id, IntFunction<Optional<byte[]>> checkpoints, GraphState state) {
        this.state = state;
        this.id = id;
        this.checkpoints = checkpoints;
    }

    /** Takes the next event. */
    public void apply(GraphEvent event, long wallMillis) {
        state.apply(event);
        lastMillis = wallMillis;
        InlineBatch batch = InlineBatch.of(event);
        if (!batch.isEmpty()) {
            batch.collect(Arrays.stream(batch.tasks()).boxed().collect(Collectors.toSet()), inline);
        }
    }

    public boolean isOpen() {
        return state.view().isSubmitted() && !state.view().isEnded();
    }

    public GraphId id() {
        return id;
    }

    /** Hands the state over to a supervisor, whose time is that of the last event. */
    DryRun dryRun() {
        return new DryRun(state, lastMillis);
    }

    Obstacle obstacle(int task, Obstacle.Reason reason, String message) {
        return new Obstacle(id, state.view().graph().key(task), reason, Redaction.text(message));
    }

    /** Returns a value that the graph was given from outside, by its number in the store. */
    Optional<byte[]> stored(int number) {
        try {
            return checkpoints.apply(number);
        } catch (AkkordException | UncheckedIOException unreadable) {
            throw new UnreadableException("the checkpoint store cannot be read: " + unreadable.getMessage());
        }
    }

    /** Returns the encoded result of a task, or throws an {@link UnreadableException}. */
    byte[] result(int task) {
        TaskTable tasks = state.view().tasks();
        String what = "the result of task " + state.view().graph().key(task);
        if (!tasks.isDurable(task)) {
            throw new UnreadableException(
                    what + " is not stored, and the check computes nothing; mark such tasks checkpointed()");
        }
        Optional<byte[]> bytes = tasks.place(task) == TaskTable.PLACE_INLINE
                ? Optional.ofNullable(inline.get(task))
                : stored(task).filter(read -> ValueCodec.digest(read).crc32c() == tasks.digest(task));
        return bytes.orElseThrow(() -> new UnreadableException(what
                + " is missing or damaged; give the check the coordinator's checkpoint store, or a complete export"));
    }

    /** Decodes one of the values that a task reads. */
    @Nullable
    Object input(ExchangeIndex.Reads reads, int position, ValueCodec codec) {
        return new ResultSnapshot.Encoded(result(reads.tasks()[position]))
                .select(reads.parts()[position])
                .read(codec, false);
    }
}
