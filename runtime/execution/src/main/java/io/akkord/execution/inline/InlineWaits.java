package io.akkord.execution.inline;

import io.akkord.api.Awaited;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.Results;
import io.akkord.api.Schedule;
import io.akkord.api.TaskFailedException;
import io.akkord.core.await.Given;
import io.akkord.core.await.ScheduleState;
import io.akkord.core.await.WaitRules;
import io.akkord.core.await.WaitTable;
import io.akkord.core.await.Waiters;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.SegmentCodec;
import java.time.Instant;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** What one inline graph waits for, by the rules of a supervisor. For the thread whose turn it is. */
final class InlineWaits implements Waiters.Host {

    private final InlineGraph owner;
    private final InlineGraphs world;
    private final InlineTasks tasks;
    private final long runMillis;
    private final WaitTable table;
    private final Waiters waiters;
    private final ScheduleState schedule = new ScheduleState();
    private final BitSet over = new BitSet();

    /** Tasks that only cancelled futures needed. */
    private final BitSet unneeded = new BitSet();

    /** Why there is no result for tasks that are about to run. */
    private final Map<Integer, Throwable> missing = new HashMap<>();

    private long alarmMillis = Long.MAX_VALUE;
    private Runnable takeBackAlarm = () -> {};

    /** @param runMillis when the graph was due, if it is a run of a schedule */
    InlineWaits(InlineGraph owner, InlineGraphs world, InlineTasks tasks, long runMillis) {
        this.owner = owner;
        this.world = world;
        this.tasks = tasks;
        this.runMillis = runMillis;
        this.table = new WaitTable(tasks.graph);
        this.waiters = new Waiters(table, this);
    }

    /** Whether a task whose inputs are there may run; if not, it is woken when it may. */
    boolean lets(int task) {
        if (!table.awaits(task)) {
            return true;
        }
        if (!over.get(task)) {
            missing.remove(task);
            waiters.begin(new int[] {task}, world.clock.millis(), runMillis);
            waiters.advance(world.clock.millis());
        }
        return over.get(task);
    }

    /** What any task is run with; throws why there is nothing. */
    byte[] literals(int task) throws Throwable {
        Throwable why = missing.get(task);
        if (why != null) {
            over.clear(task);
            throw why;
        }
        return table.literals(task);
    }

    /** Throws if the graph does not take such a signal now. */
    void check(String name, List<String> types) {
        waiters.advance(world.clock.millis());
        waiters.refusal(owner.hasEnded(), name, types).ifPresent(refusal -> {
            throw new GraphRejectedException(refusal);
        });
    }

    WaitTable table() {
        return table;
    }

    /** Takes a signal, unless it has taken one with this id. */
    void signal(long id, String name, List<String> types, byte[] encoded) {
        if (!table.hasReceived(id)) {
            table.receive(id, name, Given.of(encoded), types);
            waiters.deliver(name);
        }
    }

    /** Takes their signals back from waits that will not deliver them, the latest first. */
    void returnSignals(int[] holders) {
        for (int task : holders) {
            table.returnSignal(task);
            over.clear(task);
        }
        for (int task : holders) {
            waiters.deliver(((Awaited.Signal) table.awaited(task)).name());
        }
    }

    void schedule(Schedule times, byte[] run) {
        schedule.set(times, run, world.clock.millis());
    }

    /** What a client's other tasks wait for does not come to them, until they are needed again; gives those. */
    BitSet needOnly(BitSet needed) {
        for (int task = 0; task < tasks.graph.taskCount(); task++) {
            if (unneeded.get(task) && needed.get(task)) {
                owner.wake(task);
            }
            unneeded.set(task, !needed.get(task) && tasks.isOfClient(task) && !tasks.hasEnded(task));
        }
        return unneeded;
    }

    /** Sets the alarm for what is due next. */
    void setAlarm() {
        long due = owner.hasEnded() ? Long.MAX_VALUE : Math.min(waiters.nextDueMillis(), schedule.nextDueMillis());
        if (due != alarmMillis) {
            takeBackAlarm.run();
            alarmMillis = due;
            takeBackAlarm = due == Long.MAX_VALUE
                    ? () -> {}
                    : world.clock.alarm(due, schedule.isSet(), () -> owner.post(this::ring));
        }
    }

    private void ring() {
        alarmMillis = Long.MAX_VALUE;
        waiters.advance(world.clock.millis());
        schedule.dueAt(world.clock.millis()).filter(due -> !owner.hasEnded()).ifPresent(due -> {
            schedule.due(due);
            schedule.submitted("");
            GraphSegment run = SegmentCodec.decode(schedule.run());
            world.clock.alarm(due, true, () -> begin(run, due));
        });
    }

    /** Outside of the schedule's turn, so that a long run holds up no other. */
    private void begin(GraphSegment run, long dueMillis) {
        world.findOrMake(Schedule.runOf(owner.id().value(), Instant.ofEpochMilli(dueMillis)), false, dueMillis)
                .submit(0, run, false)
                .ifPresent(refusal -> owner.post(() -> schedule.submitted(refusal)));
    }

    Optional<String> status() {
        return schedule.status().or(() -> waiters.status(tasks.graph));
    }

    @Override
    public boolean wants(int task) {
        return !owner.hasEnded() && !tasks.hasEnded(task) && !unneeded.get(task);
    }

    @Override
    public void setTimers(int[] set, long[] dueMillis) {
        table.setTimers(set, dueMillis);
    }

    @Override
    public void takeSignal(int task) {
        table.takeSignal(task);
    }

    @Override
    public void ask(int task, Awaited.Result result) {
        CompletableFuture<Runnable> answer = resultOf(result)
                .<Runnable>handle((value, error) -> () -> take(task, value, error))
                .toCompletableFuture();
        if (answer.isDone()) {
            answer.join().run();
        } else {
            answer.minimalCompletionStage().thenAccept(owner::post);
        }
    }

    private CompletionStage<Object> resultOf(Awaited.Result result) {
        if (result.graph().equals(owner.id())) {
            return CompletableFuture.failedStage(new GraphRejectedException(WaitRules.itself(result)));
        }
        return world.find(result.graph())
                .map(other -> other.share(result.key()))
                .orElseGet(() ->
                        CompletableFuture.failedStage(new GraphNotFoundException(WaitRules.unknown(result.graph()))));
    }

    private void take(int task, @Nullable Object value, @Nullable Throwable error) {
        if (error == null) {
            table.take(task, Given.of(world.codec.encode(value)));
        } else {
            Throwable cause = Results.causeOf(error);
            missing.put(
                    task,
                    cause instanceof TaskFailedException ? Objects.requireNonNullElse(cause.getCause(), cause) : cause);
        }
        waiters.end(task);
    }

    @Override
    public void release(int task) {
        over.set(task);
        owner.wake(task);
    }
}
