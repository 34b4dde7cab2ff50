package io.akkord.actors.worker;

import io.akkord.api.GraphId;
import io.akkord.api.Session;
import io.akkord.core.graph.ProgramCode;
import io.akkord.execution.value.ValueCodec;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** How the bodies of a worker reach what lies outside their own graphs. Safe for use by several threads. */
public final class OuterSessions {

    private volatile BiFunction<ValueCodec, ProgramCode, Session> node = (codec, program) -> {
        throw new IllegalStateException("this worker does not belong to a node; start it with AkkordNode");
    };

    private volatile Consumer<GraphId> commits = graph -> {};

    /**
     * Called before the first body runs.
     *
     * @param awaitCommit returns when a graph has committed the events that it holds
     */
    public void comeFrom(BiFunction<ValueCodec, ProgramCode, Session> sessions, Consumer<GraphId> awaitCommit) {
        node = sessions;
        commits = awaitCommit;
    }

    void awaitCommit(String graph) {
        commits.accept(new GraphId(graph));
    }

    Session of(ValueCodec codec, ProgramCode program) {
        return node.apply(codec, program);
    }
}
