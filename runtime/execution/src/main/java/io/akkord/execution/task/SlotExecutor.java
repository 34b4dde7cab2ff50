package io.akkord.execution.task;

import java.util.OptionalInt;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The slots of one worker: a fixed number of daemon threads that run bodies one after the other from one queue, first
 * come first served. The queue has no bound of its own; the caller submits no more than it wants to have queued. Slots
 * live apart from any actor system. Steps run on further threads, which are made on demand and end when they are idle. All
 * methods may be called from any thread.
 */
public final class SlotExecutor implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(SlotExecutor.class);

    private static final long IDLE_STEP_SECONDS = 10;

    private static final long SPARE_MILLIS = 500;

    private final BlockingQueue<Integer> toSpareThread = new SynchronousQueue<>();
    private final BlockingQueue<TaskRun> queue = new LinkedBlockingQueue<>();
    private final BlockingQueue<TaskRun> toIdleStepThread = new SynchronousQueue<>();
    private final AtomicInteger stepThreadsMade = new AtomicInteger();
    private final AtomicInteger idle = new AtomicInteger();
    private final ClassLoader loader;
    private final int slots;
    private int leakedSlots;
    private int stuckSlots;
    private volatile boolean closed;

    /**
     * Starts the slots.
     *
     * @param slots at least 1
     * @param loader the user's classes; context class loader of the threads
     */
    public SlotExecutor(int slots, ClassLoader loader) {
        if (slots < 1) {
            throw new IllegalArgumentException("the number of slots is " + slots + "; give at least 1");
        }
        this.slots = slots;
        this.loader = loader;
        for (int i = 0; i < slots; i++) {
            new Slot(this, i).start();
        }
    }

    public int slots() {
        return slots;
    }

    /** Whether this thread runs bodies for these slots. */
    public boolean ownsThisThread() {
        return Thread.currentThread() instanceof Slot slot && slot.isOf(this);
    }

    /** Queues a run, which must not have been submitted before. After {@link #close} it is cancelled at once. */
    public void submit(TaskRun run) {
        run.queued();
        queue.add(run);
        if (closed && queue.remove(run)) {
            run.cancel();
        }
    }

    /** As {@link #submit}, but the run begins at once on a thread outside of the slots. The caller limits the number of such runs. */
    public void startStep(TaskRun run) {
        run.queued();
        if (closed) {
            run.cancel();
        } else if (!toIdleStepThread.offer(run)) {
            try {
                Slot.forSteps(this, stepThreadsMade.getAndIncrement(), run).start();
            } catch (OutOfMemoryError noThread) {
                log.warn(
                        "a step waits for a slot because no thread can be made for it ({}); lower akkord.worker.step-threads",
                        noThread.getMessage());
                submit(run);
            }
        }
    }

    /** Runs that wait for a slot, cancelled ones that no slot has met yet included. */
    public int queued() {
        return queue.size();
    }

    /**
     * Gives up the slot of a run that does not come back: a new thread takes its place, and the old one ends when the
     * body returns; the run is then done as usual.
     *
     * @return whether the run still had a slot to give up
     */
    public synchronized boolean leaked(TaskRun run) {
        if (closed || !(run.thread() instanceof Slot slot) || !slot.retire(run)) {
            return false;
        }
        leakedSlots++;
        stuckSlots++;
        log.warn(
                "slot {} is stuck and is being replaced; {} replaced so far, {} still stuck",
                slot.getName(),
                leakedSlots,
                stuckSlots);
        slot.replace();
        return true;
    }

    /** Slots given up so far. */
    public synchronized int leakedSlots() {
        return leakedSlots;
    }

    /** Slots given up whose bodies have not returned yet. */
    public synchronized int stuckSlots() {
        return stuckSlots;
    }

    synchronized void cameBack() {
        stuckSlots--;
    }

    TaskRun take() throws InterruptedException {
        TaskRun next = queue.poll();
        if (next != null) {
            return next;
        }
        idle.incrementAndGet();
        try {
            return queue.take();
        } finally {
            idle.decrementAndGet();
        }
    }

    /** Returns null if no step has come for a while. */
    @Nullable
    TaskRun takeStep() throws InterruptedException {
        return toIdleStepThread.poll(IDLE_STEP_SECONDS, TimeUnit.SECONDS);
    }

    /** Gives the place of a slot to a spare thread, if one waits. */
    boolean offerPlace(int number) {
        return toSpareThread.offer(number);
    }

    /** Returns the number of the slot that this thread becomes, or nothing if none is offered for a while. */
    OptionalInt awaitPlace() {
        Thread.interrupted();
        try {
            Integer place = closed ? null : toSpareThread.poll(SPARE_MILLIS, TimeUnit.MILLISECONDS);
            return place == null ? OptionalInt.empty() : OptionalInt.of(place);
        } catch (InterruptedException e) {
            return OptionalInt.empty();
        }
    }

    /** How many slots have nothing to run at this moment. */
    public int idleSlots() {
        return Math.max(0, idle.get() - queue.size());
    }

    ClassLoader loader() {
        return loader;
    }

    boolean isClosed() {
        return closed;
    }

    /** Cancels what is queued and lets the slots end after the bodies that run; does not wait for them. */
    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        for (TaskRun run = queue.poll(); run != null; run = queue.poll()) {
            run.cancel();
        }
        for (int i = 0; i < slots; i++) {
            queue.add(new Wake());
        }
        while (toIdleStepThread.offer(new Wake()) || offerPlace(0)) {
            // Each offer wakes one thread.
        }
    }

    /** Wakes a slot that waits, so that it sees that it shall end. */
    private static final class Wake extends TaskRun {
        @Override
        protected Object run() {
            return this;
        }
    }
}
