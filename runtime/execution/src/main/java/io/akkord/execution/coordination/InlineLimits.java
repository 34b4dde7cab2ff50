package io.akkord.execution.coordination;

import io.akkord.api.GraphRejectedException;
import io.akkord.api.TaskOptions;
import io.akkord.core.coordination.LimitOrder;
import io.akkord.core.coordination.Permit;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.execution.call.BodySession;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** The limits of one graph whose tasks run in the caller's thread, which waits for them. For one thread at a time. */
public final class InlineLimits {

    private record Running(InlineLimits in, int task, Permit permit) {}

    /** The tasks with limits that are on a thread's stack, of whichever graph: each waits for those above it. */
    private static final ThreadLocal<Deque<Running>> STACK = ThreadLocal.withInitial(ArrayDeque::new);

    private final CoordinationClient client;
    private final CompiledGraph graph;
    private final LimitOrder order = new LimitOrder();

    public InlineLimits(CoordinationClient client, CompiledGraph graph) {
        this.client = client;
        this.graph = graph;
    }

    /** Runs one try of a task. */
    public @Nullable Object run(int task, BodySession.Code body) throws Throwable {
        TaskOptions options = graph.options(task);
        if (options.limits().isEmpty()) {
            return body.run();
        }

        STACK.get().stream()
                .filter(waiter -> waiter.in().client.equals(client))
                .forEach(waiter -> waits(waiter, options));
        Permit permit = client.awaitPermit(options.limits(), options.priority());
        STACK.get().push(new Running(this, task, permit));
        try {
            return body.run();
        } finally {
            STACK.get().pop();
            permit.end();
        }
    }

    private void waits(Running waiter, TaskOptions awaited) {
        waiter.permit().leave();
        order.refusal(waiter.in().graph, waiter.task(), awaited).ifPresent(why -> {
            throw new GraphRejectedException(why);
        });
    }
}
