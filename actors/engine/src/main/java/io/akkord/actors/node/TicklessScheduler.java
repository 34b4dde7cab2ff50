package io.akkord.actors.node;

import akka.actor.AbstractScheduler;
import akka.actor.Cancellable;
import akka.actor.Scheduler;
import akka.actor.SchedulerException;
import akka.event.LoggingAdapter;
import com.typesafe.config.Config;
import io.akkord.api.internal.memory.HeapReserve;
import java.io.Closeable;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/**
 * An Akka scheduler whose thread sleeps until the next timer is due. Akka's own wakes a hundred times a second, whether or not there is
 * anything to do. Deadlines are rounded up to {@code akka.scheduler.tick-duration}, so that timers which are close share a wake-up.
 */
public final class TicklessScheduler extends AbstractScheduler implements Closeable {

    /** Longer delays are cut to this, about 73 years, so that deadlines cannot overflow. */
    private static final long LONGEST_NANOS = Long.MAX_VALUE / 4;

    /** Timers with a fixed delay that is a multiple of this move to common points in time. */
    private static final long GRID_NANOS = 500_000_000;

    /** A run that ends so soon after such a point counts as being on it. */
    private static final long ON_GRID_NANOS = 20_000_000;

    /** Akka implements a fixed delay by scheduling a task of this class again and again. */
    private static final String FIXED_DELAY_TASK = "akka.actor.Scheduler$$anon$1$$anon$2";

    private final LoggingAdapter log;
    private final long tickNanos;
    private final long origin = System.nanoTime();
    private final TreeSet<Timer> timers = new TreeSet<>();

    /** The timers that the scheduler's thread has yet to fire, also if it has run out of memory meanwhile. */
    private final Deque<Timer> due = new ArrayDeque<>();

    private final Thread thread;
    private long nextNumber;
    private long wakesAt;
    private volatile boolean closed;

    /** Akka calls this constructor for the class that {@code akka.scheduler.implementation} names. */
    public TicklessScheduler(Config config, LoggingAdapter log, ThreadFactory threads) {
        this.log = log;
        this.tickNanos =
                Math.max(1, config.getDuration("akka.scheduler.tick-duration").toNanos());
        this.thread = threads.newThread(() -> HeapReserve.retry(this::run));
        thread.start();
    }

    /** Its mutable fields are guarded by the lock of {@link #timers}. */
    private final class Timer implements Cancellable, Comparable<Timer>, Runnable {

        final Runnable task;
        final ExecutionContext executor;
        /** Zero for a timer that fires once. */
        final long periodNanos;

        long deadline;
        long number;
        volatile boolean cancelled;

        Timer(FiniteDuration delay, long periodNanos, Runnable task, ExecutionContext executor) {
            this.deadline = task.getClass().getName().equals(FIXED_DELAY_TASK)
                    ? coalesced(now(), bounded(delay))
                    : now() + bounded(delay);
            this.periodNanos = periodNanos;
            this.task = task;
            this.executor = executor;
        }

        /** The next run of a periodic timer is scheduled after this one, so that runs never overlap. */
        @Override
        public void run() {
            try {
                task.run();
            } catch (SchedulerException receiverHasStopped) {
                return;
            }
            synchronized (timers) {
                if (!cancelled && !closed) {
                    deadline += periodNanos;
                    add(this);
                }
            }
        }

        @Override
        public boolean cancel() {
            synchronized (timers) {
                boolean wasPending = timers.remove(this) || (periodNanos > 0 && !cancelled);
                if (wasPending) {
                    cancelled = true;
                }
                return wasPending;
            }
        }

        @Override
        public boolean isCancelled() {
            return cancelled;
        }

        @Override
        public int compareTo(Timer other) {
            return deadline == other.deadline
                    ? Long.compare(number, other.number)
                    : Long.compare(deadline, other.deadline);
        }
    }

    @Override
    public Cancellable scheduleOnce(FiniteDuration delay, Runnable task, ExecutionContext executor) {
        return start(new Timer(delay, 0, task, executor), delay);
    }

    /** Akka implements {@code scheduleAtFixedRate} by this method. */
    @Override
    @SuppressWarnings("deprecation")
    public Cancellable schedule(FiniteDuration delay, FiniteDuration period, Runnable task, ExecutionContext executor) {
        return start(new Timer(delay, Math.max(tickNanos, bounded(period)), task, executor), delay);
    }

    /** The next deadline of a timer with a fixed delay. It is late by at most a tenth of the delay, until it shares its wake-ups with the others. */
    static long coalesced(long now, long delayNanos) {
        long due = now + delayNanos;
        long onGrid = ((due - ON_GRID_NANOS) / GRID_NANOS + 1) * GRID_NANOS;
        return delayNanos % GRID_NANOS == 0 ? Math.min(onGrid, due + delayNanos / 10) : due;
    }

    @Override
    public double maxFrequency() {
        return (double) TimeUnit.SECONDS.toNanos(1) / tickNanos;
    }

    private Cancellable start(Timer timer, FiniteDuration delay) {
        synchronized (timers) {
            if (closed) {
                // Akka recognises the end of its scheduler by this cause.
                SchedulerException cause = new SchedulerException("cannot enqueue after timer shutdown");
                throw new IllegalStateException(cause.msg(), cause);
            }
            if (delay.toNanos() > 0) {
                add(timer);
                return timer;
            }
        }
        fire(timer);
        return timer;
    }

    private void add(Timer timer) {
        timer.number = ++nextNumber;
        timers.add(timer);
        if (roundedUp(timer.deadline) < wakesAt) {
            wakesAt = roundedUp(timer.deadline);
            LockSupport.unpark(thread);
        }
    }

    private void run() {
        while (!closed) {
            HeapReserve.awaitRoom();
            long until = takeDue();
            if (due.isEmpty()) {
                Thread.interrupted();
                LockSupport.parkNanos(this, until - now());
            }
            while (!due.isEmpty()) {
                fire(due.getFirst());
                due.removeFirst();
            }
        }
    }

    /** Returns the time of the next wake-up. It is kept when its timer is cancelled, so that short-lived timers do not each wake the thread. */
    private long takeDue() {
        synchronized (timers) {
            long now = now();
            while (!timers.isEmpty() && timers.first().deadline <= now) {
                due.add(timers.first());
                timers.pollFirst();
            }
            long first = timers.isEmpty() ? Long.MAX_VALUE : roundedUp(timers.first().deadline);
            wakesAt = wakesAt > now ? Math.min(wakesAt, first) : first;
            return wakesAt;
        }
    }

    private static void fire(Timer timer) {
        try {
            timer.executor.execute(timer.periodNanos > 0 ? timer : timer.task);
        } catch (RuntimeException e) {
            timer.executor.reportFailure(e);
        }
    }

    private long now() {
        return System.nanoTime() - origin;
    }

    private long roundedUp(long time) {
        return (time + tickNanos - 1) / tickNanos * tickNanos;
    }

    private static long bounded(FiniteDuration time) {
        return Math.clamp(time.toNanos(), 0, LONGEST_NANOS);
    }

    /** Drops all timers but those that Akka marks to be run now, such as the shutdown of its dispatchers. */
    @Override
    public void close() {
        List<Timer> left;
        synchronized (timers) {
            closed = true;
            left = List.copyOf(timers);
            timers.clear();
        }
        LockSupport.unpark(thread);
        for (Timer timer : left) {
            try {
                if (timer.task instanceof Scheduler.TaskRunOnClose) {
                    timer.task.run();
                }
            } catch (RuntimeException e) {
                log.error(e, "a timer failed while the actor system stopped");
            }
        }
    }
}
