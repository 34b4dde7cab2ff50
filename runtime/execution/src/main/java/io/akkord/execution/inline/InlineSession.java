package io.akkord.execution.inline;

import io.akkord.api.Coordination;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.internal.CurrentSession;
import io.akkord.core.graph.Conventions;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.graph.compiler.ValueEncoder;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.client.ClientSession;
import io.akkord.execution.loop.EventLoop;
import io.akkord.execution.loop.LoopProcess;
import io.akkord.execution.operation.ProgramClasses;
import io.akkord.execution.value.ValueCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * A session on an {@link InlineCluster}. Each request runs all the work that it makes possible before it returns, so tasks run in
 * the caller's thread, and stack traces lead to the call. Safe for use by several threads, each of which runs its own graphs.
 */
public class InlineSession extends ClientSession {
    private enum Role {
        OWNER,
        CLIENT,
        TASK
    }

    private final InlineClient client;
    private final ValueCodec codec;
    private final Role role;

    /** Starts a cluster in real time that finds classes as this thread does. */
    public InlineSession() {
        this(ProgramClasses.ofThisThread());
    }

    public InlineSession(ClassLoader loader) {
        this(new InlineCluster(EventLoop.inRealTime(), loader, InlineCodecs.NONE, false));
    }

    /** Opens a session that owns its cluster. */
    public InlineSession(InlineCluster cluster) {
        this(cluster, cluster.loop.process("the client"), Role.OWNER);
    }

    /** Opens a further client, whose graphs outlive it. */
    public InlineSession(InlineCluster cluster, LoopProcess process) {
        this(cluster, process, Role.CLIENT);
    }

    private InlineSession(InlineCluster cluster, LoopProcess process, Role role) {
        this(new InlineClient(cluster, process), new ValueCodec(AllowList.everything(), cluster.loader), role);
    }

    private InlineSession(InlineClient client, ValueCodec codec, Role role) {
        super(client, client, codec);
        this.client = client;
        this.codec = codec;
        this.role = role;
    }

    static Session forTask(InlineClient client, ValueCodec codec) {
        return new InlineSession(client, codec, Role.TASK);
    }

    @Override
    protected ValueEncoder graphEncoder(Conventions values) {
        return encoder(ProgramCode.NONE, values);
    }

    @Override
    protected final boolean isInTask() {
        return role != Role.TASK
                && CurrentSession.isBound()
                && client.cluster.loop.currentFiber().isPresent();
    }

    /** Unlike a cluster's, this method throws at once for an unknown graph, unless another client could still submit it. */
    @Override
    public GraphHandle<Map<String, Object>> attach(GraphId id) {
        GraphHandle<Map<String, Object>> graph = super.attach(id);
        if (role == Role.OWNER && !client.cluster.isConcurrent()) {
            Results.await(graph.status());
            client.handedOut(id);
        }
        return graph;
    }

    @Override
    protected Instant readClock() {
        return Instant.ofEpochMilli(client.cluster.loop.wallMillis());
    }

    @Override
    public Coordination coordination() {
        return client.coordination().coordination(codec);
    }

    @Override
    public boolean await(CompletionStage<?> stage, Duration limit) {
        return client.cluster.await(stage, limit);
    }

    /** The owner ends the graphs that still wait. Its cluster then holds no thread or file, and the handles of its graphs stay readable. */
    @Override
    public void close() {
        if (role == Role.OWNER) {
            client.cluster.terminateGraphs();
        } else if (role == Role.CLIENT) {
            client.close();
        }
    }
}
