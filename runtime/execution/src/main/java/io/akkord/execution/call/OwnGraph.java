package io.akkord.execution.call;

import io.akkord.api.EffectToken;
import io.akkord.api.GraphId;
import io.akkord.core.message.ToSupervisor;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The graph of a body, for the thread of that body. A call that an earlier try has made adds nothing to it. */
public interface OwnGraph {

    GraphId id();

    /** Returns the {@linkplain io.akkord.core.graph.GraphIncarnation incarnation} of the graph. */
    default long life() {
        return 0;
    }

    /** Returns the encoded literals with which the body was called. */
    default List<byte[]> arguments() {
        return List.of();
    }

    /** What a task's body knows of its calls. */
    CallHistory history(int task);

    /** The token of a task. No task of another graph has it, not even of a deleted one with the same id. */
    EffectToken token(int task);

    /** Returns if a replay may go on although it departs from the earlier tries. */
    void check(ToSupervisor.Diverged report);

    /** Whether the body is a declared workflow. */
    default boolean isDeclared() {
        return false;
    }

    /** Whether a declared workflow is replayed if it finds the heap full. */
    default boolean survivesExhaustion() {
        return false;
    }

    /** Whether the body is an effect, whose own actions may be repeated with it. */
    default boolean isEffect() {
        return false;
    }

    /** Whether the body is an effect that was cancelled. */
    default boolean isUnwanted() {
        return false;
    }

    /** Ends the body without an outcome if its worker has closed, because no answer can come any more. */
    default void unwindIfClosed() {}

    default Instant now() {
        return Instant.now();
    }

    /** The value of a call, when it is there; throws as {@link io.akkord.api.Session#compute(io.akkord.api.Task)} does. */
    @Nullable
    Object answer(Call call);

    /** The same; when the time is over it is cancelled, and this throws {@link io.akkord.api.TaskCancelledException}. */
    @Nullable
    Object answer(Call call, Duration limit);

    /** Adds the tasks, and does not wait for them. */
    void submit(Call call);

    /** Gives an encoded value of the running body to the clients of the graph. */
    void expose(String name, byte[] value);

    default UUID randomUUID() {
        return UUID.randomUUID();
    }
}
