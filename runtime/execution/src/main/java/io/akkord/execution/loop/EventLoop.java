package io.akkord.execution.loop;

import io.akkord.api.internal.Surroundings;
import io.akkord.core.time.Timers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the events and fibers of simulated processes on the threads that wait for them. With one such thread and virtual time, the
 * order depends only on the seed. In real time, a background thread runs what becomes due while no other thread is free.
 */
public final class EventLoop implements AutoCloseable {
    /** A limit of this length or more is no limit. */
    public static final Duration FOREVER = Duration.ofDays(365L * 200);

    static final ExecutorService THREADS = Executors.newCachedThreadPool(body -> {
        Thread thread = new Thread(null, body, "akkord-inline", 0, false);
        thread.setDaemon(true);
        return thread;
    });

    final ReentrantLock lock = new ReentrantLock();
    final Condition changed = lock.newCondition();
    final LoopClock clock;

    /** The innermost call of each driving thread. */
    final Map<Thread, Driver> drivers = new HashMap<>();

    final Set<Fiber> running = new HashSet<>();

    /** The running fibers that want a lock which a waiting fiber holds. */
    final Set<ThreadFiber> blocked = new LinkedHashSet<>();

    /** The waiting fibers, by the ids of their threads. */
    final Map<Long, ThreadFiber> parked = new LinkedHashMap<>();

    private final List<Queue<Runnable>> mailboxes = new ArrayList<>();
    private final List<Fiber> runnable = new ArrayList<>();
    private final List<Runnable> idle = new ArrayList<>();
    private final LoopProcess own = new LoopProcess(this, "the session", null);
    private final AtomicLong numbers = new AtomicLong();
    private final BackgroundDriver background = new BackgroundDriver(this);
    private @Nullable SplittableRandom order;
    private volatile Interference interference = Interference.NONE;
    private volatile boolean isClosed;

    /** The tasks that are in {@link #sleepExactly} on the stack of a driving thread. */
    final Set<Fiber> sleepingOnCaller = ConcurrentHashMap.newKeySet();

    /** Why virtual time cannot continue correctly. */
    volatile @Nullable IllegalStateException refusal;

    private EventLoop(Optional<Instant> virtualStart) {
        this.clock = new LoopClock(virtualStart);
    }

    public static EventLoop inRealTime() {
        return new EventLoop(Optional.empty());
    }

    public static EventLoop inVirtualTime(Instant start) {
        return new EventLoop(Optional.of(start));
    }

    public boolean isVirtual() {
        return clock.isVirtual();
    }

    public long wallMillis() {
        return clock.wallMillis();
    }

    /** Returns a different number with each call, for names that must be unique in this loop and equal in every run. */
    public long uniqueNumber() {
        return numbers.incrementAndGet();
    }

    public LoopProcess process(String name) {
        return new LoopProcess(this, name, null);
    }

    /** From now on the seed decides which process or fiber runs next. Without one, they run in the order of their arrival. */
    public void shuffle(long seed) {
        locked(() -> order = new SplittableRandom(seed));
    }

    /** Every running graph ticks, so with many of them the monotonic clock has to run more slowly. */
    public void slowHousekeepingBy(IntSupplier factor) {
        clock.slowdown = factor;
    }

    /** Counts the fibers that wait on threads of their own. Needs the lock. */
    public int waitingThreads() {
        return parked.size();
    }

    public void interfereWith(Interference other) {
        interference = other;
    }

    Interference interference() {
        return interference;
    }

    /** Changes the state of a process from a fiber or a foreign thread. The action must not wait. */
    public void locked(Runnable action) {
        lock.lock();
        try {
            action.run();
        } finally {
            lock.unlock();
        }
    }

    /** Something has failed or come back, so time-outs must pass before the cluster counts as idle. */
    public void expectRecovery() {
        locked(clock::expectRecovery);
    }

    /** Returns the fiber of this loop that calls this method. It is empty in an event and in a foreign thread. */
    public Optional<Fiber> currentFiber() {
        return Optional.ofNullable(Fiber.current())
                .filter(fiber -> fiber.loop == this && !lock.isHeldByCurrentThread());
    }

    /**
     * Runs the loop until a stage is done, and moves virtual time as far as necessary.
     *
     * @return false if the limit has passed on the wall clock, or if nothing in virtual time could ever complete the stage
     */
    public boolean await(CompletionStage<?> stage, Duration limit) throws InterruptedException {
        CompletableFuture<?> future = stage.toCompletableFuture();
        if (future.isDone()) {
            return true;
        }
        if (lock.isHeldByCurrentThread()) {
            throw new IllegalStateException("an event of an inline session must not wait");
        }
        CompletableFuture<Boolean> over = future.handle((value, error) -> true);
        Timers.Timer timeout = limit.compareTo(FOREVER) >= 0
                ? Timers.Timer.NONE
                : own.at(wallMillis() + limit.plusNanos(999_999).toMillis(), () -> over.complete(false));
        Optional<Fiber> fiber = currentFiber();
        try {
            locked(() -> fiber.ifPresentOrElse(caller -> caller.block(over, false), () -> drive(over)));
        } finally {
            timeout.cancel();
        }
        fiber.ifPresent(caller -> caller.process.requireAlive());
        if (!future.isDone() && Thread.interrupted()) {
            throw new InterruptedException();
        }
        return future.isDone();
    }

    /** Lets the calling task take this long. Unlike a pause between two retries, it must delay nothing else. */
    public void sleepExactly(Duration time) throws InterruptedException {
        Optional<Fiber> onCaller = currentFiber().filter(CallerFiber.class::isInstance);
        onCaller.ifPresent(sleepingOnCaller::add);
        try {
            Surroundings.sleep(time);
        } finally {
            onCaller.ifPresent(sleepingOnCaller::remove);
        }
    }

    /** Whether new tasks need threads, because they could keep a sleeping one below them on the stack from waking on time. */
    public boolean hasSleeperOnCaller() {
        return !sleepingOnCaller.isEmpty();
    }

    private void drive(CompletableFuture<?> until) {
        whenDone(until, changed::signalAll);
        new Driver(this, until::isDone, Driver.Mode.AWAIT).run();
        background.arm();
    }

    /** Runs everything that can run without moving the wall clock. It does nothing in a fiber or an event. */
    public void settle() {
        if (!lock.isHeldByCurrentThread() && currentFiber().isEmpty()) {
            locked(() -> {
                clock.expectTick();
                new Driver(this, () -> false, Driver.Mode.SETTLE).run();
                background.arm();
            });
        }
    }

    /** In real time, keeps the monotonic timers running until the stage is done, even if no thread waits for the loop. */
    public void keepRunningUntil(CompletionStage<?> stage) {
        locked(() -> background.keepRunningUntil(stage));
    }

    void whenDone(CompletionStage<?> stage, Runnable action) {
        stage.whenComplete((value, error) -> locked(action));
    }

    void post(Queue<Runnable> mailbox, Runnable event) {
        locked(() -> {
            if (mailbox.isEmpty()) {
                mailboxes.add(mailbox);
            }
            mailbox.add(event);
            changed.signalAll();
        });
    }

    void postIdle(Runnable event) {
        locked(() -> {
            idle.add(event);
            changed.signalAll();
        });
    }

    Fiber start(Fiber fiber) {
        locked(() -> {
            runnable.add(fiber);
            changed.signalAll();
        });
        return fiber;
    }

    Timers.Timer schedule(TimerQueue queue, long due, LoopProcess process, Runnable action) {
        lock.lock();
        try {
            TimerQueue.Entry entry = queue.add(due, process, action);
            changed.signalAll();
            if (queue == clock.alarms) {
                background.arm();
            }
            return () -> locked(() -> queue.remove(entry));
        } finally {
            lock.unlock();
        }
    }

    /** Passes the failure of a fiber's thread to a driving thread. */
    void fail(Throwable failure) {
        own.execute(() -> {
            throw new IllegalStateException("the inline session cannot continue", failure);
        });
    }

    /** Runs one event, timer or fiber, and returns false if there is none. */
    boolean step() {
        if (!blocked.isEmpty()) {
            List<ThreadFiber> before = List.copyOf(blocked);
            before.forEach(ThreadFiber::unblock);
            if (!blocked.containsAll(before)) {
                return true;
            }
        }
        boolean overtakes = order != null && !(runnable.isEmpty() && idle.isEmpty()) && order.nextInt(4) == 0;
        return (overtakes && (runFiber() || runIdle())) || runEvent() || clock.runDue() || runFiber() || runIdle();
    }

    private int choose(List<?> among) {
        return order == null || among.size() < 2 ? 0 : order.nextInt(among.size());
    }

    private boolean runEvent() {
        if (mailboxes.isEmpty()) {
            return false;
        }
        Queue<Runnable> mailbox = mailboxes.remove(choose(mailboxes));
        Runnable event = mailbox.remove();
        if (!mailbox.isEmpty()) {
            mailboxes.add(mailbox);
        }
        event.run();
        return true;
    }

    private boolean runFiber() {
        int first = choose(runnable);
        for (int i = 0; i < runnable.size(); i++) {
            int index = (first + i) % runnable.size();
            if (runnable.get(index).mayRunOnThisThread()) {
                runnable.remove(index).takeTurn();
                return true;
            }
        }
        return false;
    }

    private boolean runIdle() {
        if (idle.isEmpty()) {
            return false;
        }
        idle.remove(choose(idle)).run();
        return true;
    }

    boolean isBusyElsewhere() {
        return !runnable.isEmpty() || !blocked.containsAll(running);
    }

    @SuppressWarnings("WaitNotInLoop") // The loop is in the driver.
    void awaitChange() throws InterruptedException {
        if (clock.isVirtual()) {
            changed.await();
        } else {
            changed.awaitNanos(clock.nanosUntilDue(true));
        }
    }

    void killed() {
        locked(() -> {
            List.copyOf(parked.values()).forEach(Fiber::wake);
            clock.timers.removeStopped();
            clock.alarms.removeStopped();
            changed.signalAll();
        });
    }

    /** Whether no seed and no wall alarm makes the moment matter at which a message is sent. Needs the lock. */
    public boolean isTimingFree() {
        return order == null && clock.alarms.nextDue() == Long.MAX_VALUE;
    }

    /** Whether every call fails, because virtual time cannot continue correctly. */
    public boolean hasRefused() {
        return refusal != null;
    }

    public boolean isClosed() {
        return isClosed;
    }

    /** Kills all processes, and unwinds the fibers that still wait. */
    @Override
    public void close() {
        isClosed = true;
        refusal = null;
        killed();
        boolean isInterrupted = Thread.interrupted();
        try {
            settle();
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
