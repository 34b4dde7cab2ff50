package io.akkord.execution.loop;

import io.akkord.api.WaitTimeoutException;
import io.akkord.api.internal.Surroundings;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.time.Timers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A simulated process, or a component of one, whose events, timers and fibers end with it. Any thread may call it. */
public final class LoopProcess extends Surroundings implements Timers {
    private final EventLoop loop;
    private final String name;
    private final @Nullable LoopProcess parent;
    private volatile boolean isKilled;
    private BooleanSupplier hasAwaitedAlarm = () -> true;

    /** Components use the mailbox of their process, so that messages to one process keep their order. */
    final Queue<Runnable> mailbox;

    LoopProcess(EventLoop loop, String name, @Nullable LoopProcess parent) {
        this.loop = loop;
        this.name = name;
        this.parent = parent;
        this.mailbox = parent == null ? new ArrayDeque<>() : parent.mailbox;
    }

    public EventLoop loop() {
        return loop;
    }

    public String name() {
        return name;
    }

    /** Creates a component, such as a supervisor, that ends with this process and can also be stopped alone. */
    public LoopProcess component() {
        return new LoopProcess(loop, name, this);
    }

    public boolean isAlive() {
        return !isKilled && (parent == null ? !loop.isClosed() : parent.isAlive());
    }

    /** Drops all events and timers, and unwinds the fibers with {@link ProcessKilled}. */
    public void kill() {
        isKilled = true;
        if (parent == null) {
            loop.killed();
        }
    }

    public void requireAlive() {
        if (!isAlive()) {
            throw new ProcessKilled(name);
        }
    }

    /** Says when the alarms of this process justify a wait without a limit. Those of a schedule never end, so they do not. */
    public void awaitAlarmsOnlyIf(BooleanSupplier condition) {
        hasAwaitedAlarm = condition;
    }

    boolean hasAwaitedAlarm() {
        return hasAwaitedAlarm.getAsBoolean();
    }

    @Override
    public long wallMillis() {
        return loop.clock.wallMillis();
    }

    @Override
    public long nanos() {
        return loop.clock.nanos();
    }

    @Override
    public void execute(Runnable action) {
        loop.post(mailbox, () -> run(action));
    }

    /** Runs an action once a driving thread has no event to handle and no fiber to run. */
    public void whenIdle(Runnable action) {
        loop.postIdle(() -> run(action));
    }

    @Override
    public Timer after(Duration delay, Runnable action) {
        return loop.schedule(loop.clock.timers, nanos() + delay.toNanos(), this, action);
    }

    @Override
    public Timer at(long wallMillis, Runnable action) {
        return loop.schedule(loop.clock.alarms, wallMillis, this, action);
    }

    /** Returns an address whose messages become events of this process. */
    public <T> Recipient<T> recipient(Consumer<T> receiver) {
        return message -> execute(() -> receiver.accept(message));
    }

    /** Starts user code on a thread of its own, which takes turns with all others and can wait for any length of time. */
    public Fiber startOnThread(Runnable body) {
        return loop.start(new ThreadFiber(this, body));
    }

    /**
     * Starts user code on the stack of a thread that drives the loop.
     *
     * @param preferred the only thread that may run it, for as long as that thread drives the loop
     */
    public Fiber startOnCaller(@Nullable Thread preferred, Runnable body) {
        return loop.start(new CallerFiber(this, preferred, body));
    }

    /** Runs code of this process on the current thread, unless the process is dead. */
    void run(Runnable action) {
        if (!isAlive()) {
            return;
        }

        try {
            bind().run(action);
        } catch (ProcessKilled killed) {
            // The rest of the action is lost, as in a crash.
        }
    }

    @Override
    public boolean await(CompletionStage<?> stage, Duration limit) throws InterruptedException {
        boolean isDone = loop.await(stage, limit);
        if (!isDone && limit.compareTo(EventLoop.FOREVER) >= 0) {
            throw new WaitTimeoutException("a task would wait forever, because nothing else in its session can run");
        }
        return isDone;
    }

    @Override
    protected void before(String resource, String action, boolean isWrite) throws IOException {
        requireAlive();
        loop.interference().before(this, resource, action, isWrite);
        requireAlive();
    }

    @Override
    protected void afterWrite(String resource, String action) throws IOException {
        loop.interference().afterWrite(this, resource, action);
        requireAlive();
    }

    @Override
    protected void beforeCall() {
        loop.interference().beforeCall();
    }

    @Override
    protected UUID nextUUID() {
        return isSwept()
                ? UUID.nameUUIDFromBytes(Long.toString(loop.uniqueNumber()).getBytes(StandardCharsets.UTF_8))
                : super.nextUUID();
    }

    @Override
    protected long millisForNames() {
        return isSwept() ? wallMillis() : super.millisForNames();
    }

    /** Each run of a sweep has a fresh world, whereas other sessions may share files and so must not repeat names. */
    private boolean isSwept() {
        return !loop.interference().equals(Interference.NONE);
    }
}
