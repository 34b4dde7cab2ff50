package io.akkord.execution.call;

import io.akkord.api.GraphId;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The graph of a body, for the thread of that body. A call that an earlier try has made adds nothing to it. */
public interface OwnGraph {

    GraphId id();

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
}
