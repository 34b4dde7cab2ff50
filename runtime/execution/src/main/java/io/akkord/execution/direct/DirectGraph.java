package io.akkord.execution.direct;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.internal.ApiAccess;
import io.akkord.api.internal.Awaited;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.scratch.Holds;
import io.akkord.core.graph.PartColumn;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One graph of a {@link DirectSession}. The thread that runs it hands ready tasks to the pool, depth first, and releases each result
 * after its last reader. Afterwards any thread may read its output and the results that have keys.
 */
final class DirectGraph implements AutoCloseable {
    private static final int MOST_PLAIN_RESULTS = 16;

    /** A call on the pool. */
    private final class Attempt extends FutureTask<DirectResults.Kept> {
        private final DirectTask task;

        Attempt(DirectTask task, Callable<DirectResults.Kept> call) {
            super(call);
            this.task = task;
        }

        @Override
        protected void done() {
            ended.add(this);
        }
    }

    private final DirectResults results;
    private final Function<GraphId, DirectGraph> others;
    private final IdentityHashMap<Task<?>, DirectTask> tasks = new IdentityHashMap<>();
    private final Map<String, DirectTask> keyed = new HashMap<>();
    private final Queue<DirectTask> ready = new PriorityQueue<>(Comparator.comparingInt(task -> task.number));
    private final Set<Attempt> running = new HashSet<>();
    private final BlockingQueue<Attempt> ended = new LinkedBlockingQueue<>();
    private final Set<DirectResults.Kept> stored = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed;
    private @Nullable TaskFailedException failure;
    private int added;
    private int calls;

    DirectGraph(DirectResults results, Function<GraphId, DirectGraph> others) {
        this.results = results;
        this.others = others;
    }

    /** Returns when the graph has its output, or a task has failed. */
    void run(Task<?> output, Executor pool, WorkerEnvironment environment) {
        boolean hasCompleted = false;
        try {
            DirectTask last = add(output);
            keep(StandingGraphs.VALUE, last);
            while (!last.isDone && failure == null) {
                if (ready.isEmpty() || running.size() == environment.slots()) {
                    finish(ended.take());
                } else {
                    start(ready.remove(), pool, environment);
                }
            }
            hasCompleted = last.isDone;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AkkordException("interrupted while waiting for a result", e);
        } catch (RejectedExecutionException | CancellationException e) {
            throw new AkkordException("the session is closed", e);
        } finally {
            if (!hasCompleted) {
                running.forEach(attempt -> attempt.cancel(true));
                close();
            }
        }
    }

    /** Adds a task after all that it needs, without recursion. */
    private DirectTask add(Task<?> root) {
        Deque<Task<?>> open = new ArrayDeque<>(List.of(root));
        while (!open.isEmpty()) {
            Task<?> next = open.element();
            List<Task<?>> inputs = tasks.containsKey(next) ? List.of() : DirectTask.inputsOf(next);
            int depth = open.size();
            for (int i = inputs.size() - 1; i >= 0; i--) {
                if (!tasks.containsKey(inputs.get(i))) {
                    open.push(inputs.get(i));
                }
            }
            if (open.size() == depth && !tasks.containsKey(open.pop())) {
                DirectTask task = new DirectTask(next, added++);
                tasks.put(next, task);
                next.key().ifPresent(key -> keep(key, task));
                connect(task, inputs.stream().map(tasks::get).toList());
            }
        }
        return Objects.requireNonNull(tasks.get(root));
    }

    private void keep(String key, DirectTask task) {
        keyed.put(key, task);
        task.readers++;
    }

    private void connect(DirectTask task, List<DirectTask> inputs) {
        task.inputs = inputs;
        for (DirectTask input : inputs) {
            input.readers++;
            if (!input.isDone) {
                input.waiters.add(task);
                task.missingInputs++;
            }
        }
        if (task.missingInputs == 0) {
            ready.add(task);
        }
    }

    private void start(DirectTask task, Executor pool, WorkerEnvironment environment) {
        if (task.needsSlot()) {
            boolean isAmongFirst = ++calls <= MOST_PLAIN_RESULTS;
            Attempt attempt = new Attempt(task, () -> call(task, environment, isAmongFirst));
            running.add(attempt);
            pool.execute(attempt);
            return;
        }
        if (ApiAccess.INSTANCE.awaited(task.task).orElse(null) instanceof Awaited.Result result) {
            task.result = others.apply(result.graph()).find(result.key())::read;
        } else if (task.task.kind() == Task.Kind.AWAIT) {
            throw DirectSession.unsupported("a timer or a signal");
        }
        complete(task);
    }

    /** Runs in a slot. */
    private DirectResults.Kept call(DirectTask task, WorkerEnvironment environment, boolean isAmongFirst)
            throws Exception {
        try (Holds holds = new Holds()) {
            return environment.bind(holds).call(() -> {
                Object value = task.call();
                if (task.task.kind() == Task.Kind.GROW
                        || (isAmongFirst && holds.files().isEmpty())) {
                    // Returned tasks may have blobs among their literals.
                    holds.abandon();
                    return DirectResults.plain(value);
                }
                DirectResults.Kept kept = results.store(value);
                stored.add(kept);
                if (isClosed) {
                    close();
                }
                return kept;
            });
        }
    }

    private void finish(Attempt attempt) throws InterruptedException {
        running.remove(attempt);
        DirectTask task = attempt.task;
        List<DirectTask> read = task.inputs;
        try {
            if (task.task.kind() == Task.Kind.GROW) {
                Task<?> returned =
                        (Task<?>) Objects.requireNonNull(attempt.get().read(PartColumn.WHOLE));
                task.hasGrown = true;
                connect(task, List.of(add(returned)));
            } else {
                task.result = attempt.get();
                task.inputs = List.of();
                complete(task);
            }
            release(read);
        } catch (ExecutionException e) {
            failure = new TaskFailedException("#" + task.number, "this process", 1, List.of(), Results.causeOf(e));
        }
    }

    private void complete(DirectTask task) {
        task.isDone = true;
        for (DirectTask waiter : task.waiters) {
            if (--waiter.missingInputs == 0) {
                ready.add(waiter);
            }
        }
        task.waiters.clear();
    }

    private void release(List<DirectTask> read) {
        Deque<DirectTask> open = new ArrayDeque<>(read);
        while (!open.isEmpty()) {
            DirectTask task = open.pop();
            if (--task.readers == 0) {
                tasks.remove(task.task);
                open.addAll(task.inputs);
                Optional.ofNullable(task.result).ifPresent(this::discard);
            }
        }
    }

    private void discard(DirectResults.Kept result) {
        if (stored.remove(result)) {
            result.release();
        }
    }

    private DirectTask find(String key) {
        if (failure != null) {
            throw failure;
        }
        return Optional.ofNullable(keyed.get(key))
                .orElseThrow(() -> new GraphNotFoundException("the graph has no task with the key " + key));
    }

    @SuppressWarnings({"unchecked", "NullAway", "TypeParameterUnusedInFormals"
    }) // The task says what it returns, which may be null.
    <T> T value(String key) {
        return (T) find(key).read(PartColumn.WHOLE);
    }

    GraphStatus status(GraphId id) {
        Optional<String> message = Optional.ofNullable(failure).map(Throwable::getMessage);
        int failed = message.isPresent() ? 1 : 0;
        GraphStatus.State state = message.isPresent() ? GraphStatus.State.FAILED : GraphStatus.State.COMPLETED;
        return new GraphStatus(id, state, calls, calls - running.size() - failed, 0, failed, 0, 0, 1, 1, message);
    }

    /** Releases all results, also those that cancelled tasks still deliver. */
    @Override
    public void close() {
        isClosed = true;
        stored.forEach(this::discard);
    }
}
