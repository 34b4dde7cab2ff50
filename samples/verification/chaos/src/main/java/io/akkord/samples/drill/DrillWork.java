package io.akkord.samples.drill;

import io.akkord.api.AkkordException;
import io.akkord.api.Graph;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A graph for a drill: its tasks leave a {@link Trace}, have keys, and what they give is known. */
interface DrillWork {

    /** @param akkord that it will be submitted to */
    Graph graph(Session akkord);

    default boolean leavesTrace(String key) {
        return true;
    }

    /** How many of the {@link #tasks()} are recorded, about. */
    default CompletionStage<Integer> recorded(GraphStatus status, GraphHandle<?> handle) {
        return CompletableFuture.completedFuture(status.recorded());
    }

    /** How often that may be asked. */
    default int pollMillis() {
        return 5;
    }

    /** The number that the task of this key leaves. */
    default int numberOf(String key) {
        return Integer.parseInt(key.substring(key.lastIndexOf('-') + 1));
    }

    /** How many tasks leave a trace, about. */
    int tasks();

    /** How much of the outputs is not as it should be. */
    int wrong(Map<String, Object> outputs);

    /** Tells people what was found, and adds it to a report. */
    default void tell(Map<String, Object> outputs, Terminal terminal, Json report) {}

    /** @throws AkkordException with the reason, if the graph ended otherwise */
    static void requireCompleted(GraphStatus end) {
        if (end.state() != GraphStatus.State.COMPLETED) {
            throw new AkkordException("the graph " + end.id() + " is " + end.state() + ": "
                    + end.message().orElse("no reason given"));
        }
    }
}
