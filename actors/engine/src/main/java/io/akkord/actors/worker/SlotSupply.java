package io.akkord.actors.worker;

import io.akkord.api.internal.memory.HeapReserve;
import io.akkord.core.worker.WorkerCore;
import io.akkord.core.worker.state.TaskRow;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Brings ready tasks to slots: no message, no actor and no other thread stands between the end of a task and the begin of
 * the next. A slot whose task has ended tells the dataflow itself, under the host's lock. But if another slot has the lock,
 * or waits awake for work, that one does it for both: so the dataflow stays in the cache of one processor, and what is ready
 * comes to both at once. ("Flat combining" after Hendler, Incze, Shavit and Tzafrir, 2010.)
 *
 * <p>Whoever did it sends what gathered when somebody waits for it, and else now and then.
 */
final class SlotSupply {

    /** A slot that sleeps looks for work by itself after so long, and then after twice as long each time. */
    private static final long FIRST_LOOK_NANOS = 200_000;

    private static final long LAST_LOOK_NANOS = 1_000_000;

    /** Looks in a row before others may have the processor: a few microseconds. */
    private static final int LOOKS = 256;

    /** Looks into memory between two looks at what other nodes have sent, which take longer. */
    private static final int LOOKS_A_POLL = 16;

    /** So long may what other nodes send wait for a slot that has looked for it until now. */
    private static final int MOMENT_MICROS = 1_000;

    /** Who answers others does not do so for ever: it may have a task to begin. */
    private static final int MOST_PASSES = 3;

    /** Looks before a slot does by itself what another one should have done. */
    private static final int PATIENCE = 100;

    /** It takes several microseconds to sleep and to wake, but the lock is mostly held for less than one. */
    private static final int TRIES_BEFORE_SLEEP = 3000;

    private final ReentrantLock lock = new ReentrantLock();
    private final AtomicReference<@Nullable BodyRun> asking = new AtomicReference<>();
    private final WorkerHost host;
    private final SlotAssignment assignment;
    private final BundledTasks bundles;

    /** Whose slot waits awake and looks whether others ask; null if none does, as far as is known. */
    private volatile @Nullable BodyRun attendant;

    SlotSupply(WorkerHost host, WorkerCore core, int slots) {
        this.host = host;
        this.assignment = new SlotAssignment(host, core, slots);
        this.bundles = new BundledTasks(host);
    }

    /** Lets something happen to the dataflow, or to the runs, while nobody else touches them. */
    void locked(Runnable change) {
        HeapReserve.awaitRoom();
        try {
            change(change);
        } catch (OutOfMemoryError e) {
            host.breakDown(e);
            throw e;
        }
    }

    private void change(Runnable change) {
        for (int tries = 0; !lock.tryLock(); tries++) {
            if (tries == TRIES_BEFORE_SLEEP) {
                lock.lock();
                break;
            }
            Thread.onSpinWait();
        }
        try {
            if (host.isBroken()) {
                throw new CancellationException("the worker has run out of memory, and is being replaced");
            }
            assignment.settle();
            change.run();
            assignment.callIfWorth(System.nanoTime());
        } finally {
            unlock();
        }
    }

    private void unlock() {
        BodyRun run = assignment.takeCalled();
        List<BodyRun> steps = assignment.takeStarted();
        lock.unlock();
        if (run != null) {
            run.wake(host.slots());
        }
        for (int i = 0; i < steps.size(); i++) {
            host.slots().startStep(steps.get(i));
        }
    }

    /** What is to be asked and told under the lock only. */
    SlotAssignment assignment() {
        return assignment;
    }

    /** The first task of a run; null if none comes. In the slot's thread, which sleeps meanwhile. */
    @Nullable
    TaskRow begin(BodyRun run) {
        HeapReserve.awaitRoom();
        run.turn().begin();
        try {
            look(run);
            return await(run);
        } catch (RuntimeException | Error e) {
            return breakOff(run, e);
        }
    }

    /**
     * The present task of a run has succeeded. In the slot's thread, which sleeps until there is another one.
     *
     * @return the task to go on with; null if the run ends here
     */
    @Nullable
    TaskRow follow(BodyRun run, long nowNanos) {
        // If somebody does not want the task any more, the run ends with it.
        Thread.interrupted();
        HeapReserve.awaitRoom();
        try {
            TaskRow bundled = bundles.next(run, nowNanos);
            if (bundled != null) {
                return bundled;
            }
            run.turn().ask();
            if (attendant == null && lock.tryLock()) {
                answer(run, run.share() == null ? nowNanos : System.nanoTime());
            } else {
                push(run);
                awaitAnswer(run.turn());
            }
            return await(run);
        } catch (RuntimeException | Error e) {
            return breakOff(run, e);
        }
    }

    /** Something went wrong, perhaps with what another slot has left: the run ends, and the worker's actor says why. */
    private @Nullable TaskRow breakOff(BodyRun run, Throwable why) {
        if (why instanceof OutOfMemoryError error) {
            host.breakDown(error);
        }
        attendsNoMore(run);
        lock.lock();
        try {
            assignment.abandon(run);
        } finally {
            unlock();
        }
        host.port().broken(why);
        return null;
    }

    private void push(BodyRun run) {
        BodyRun before;
        do {
            before = asking.get();
            run.alsoAsks(before);
        } while (!asking.compareAndSet(before, run));
    }

    private void awaitAnswer(SlotHandoff turn) {
        for (int looks = 0; turn.isAsking(); looks++) {
            if (looks >= TRIES_BEFORE_SLEEP) {
                lock.lock();
                answer(null, System.nanoTime());
            } else if ((looks >= PATIENCE || attendant == null) && lock.tryLock()) {
                answer(null, System.nanoTime());
            } else {
                Thread.onSpinWait();
            }
        }
    }

    /** Answers a slot and all that ask, also those that come meanwhile, and gives the lock back. */
    private void answer(@Nullable BodyRun own, long began) {
        PendingSend due = PendingSend.NOTHING;
        try {
            BodyRun first = own;
            long now = began;
            for (int passes = 0; first != null || (asking.get() != null && passes < MOST_PASSES); passes++) {
                due = due.and(answer(first, asking.get() == null ? null : asking.getAndSet(null), now));
                first = null;
                now = System.nanoTime();
            }
            if (own != null && own.turn().isWaiting() && own.turn().isAwake()) {
                attendant = own;
            }
        } finally {
            unlock();
        }
        host.port().send(due);
    }

    /** Nobody who asks is left without an answer. */
    private PendingSend answer(@Nullable BodyRun first, @Nullable BodyRun others, long now) {
        try {
            return assignment.answer(first, others, now);
        } catch (RuntimeException | Error e) {
            for (BodyRun run = others; run != null; run = run.alsoAsks()) {
                if (run.turn().isAsking()) {
                    run.turn().end();
                }
            }
            throw e;
        }
    }

    private void look(BodyRun run) {
        PendingSend due;
        HeapReserve.awaitRoom();
        lock.lock();
        try {
            due = assignment.look(run, System.nanoTime());
        } finally {
            unlock();
        }
        host.port().send(due);
    }

    private @Nullable TaskRow await(BodyRun run) {
        SlotHandoff turn = run.turn();
        for (long pause = FIRST_LOOK_NANOS; !turn.accept(); pause = Math.min(LAST_LOOK_NANOS, 2 * pause)) {
            if (turn.isOver()) {
                attendsNoMore(run);
                return null;
            }
            if (turn.isWaiting()) {
                attend(run);
            }
            if (turn.isWaiting()) {
                host.port().stopPolling();
                turn.sleep(pause);
            }
            if (turn.isWaiting() || turn.isCalled()) {
                look(run);
            }
        }
        attendsNoMore(run);
        TaskRow next = run.row();
        if (next.expectedMicros() > MOMENT_MICROS) {
            host.port().stopPolling();
        }
        return next;
    }

    private void attendsNoMore(BodyRun run) {
        if (attendant == run) {
            attendant = null;
        }
    }

    /** Waits awake, and answers others meanwhile. Whoever else needs the processor gets it. */
    @SuppressWarnings("ThreadPriorityCheck")
    private void attend(BodyRun run) {
        SlotHandoff turn = run.turn();
        long since = System.nanoTime();
        long counted = since;
        while (turn.isWaiting() && System.nanoTime() - since < turn.awakeNanos()) {
            if (attendant == null) {
                attendant = run;
            }
            for (int i = 0; i < LOOKS && turn.isWaiting(); i++) {
                if (asking.get() != null && lock.tryLock()) {
                    answer(null, System.nanoTime());
                } else if (i % LOOKS_A_POLL == 0) {
                    host.port().poll();
                    if (assignment.hasRoomInBundle()) {
                        look(run);
                    }
                } else {
                    Thread.onSpinWait();
                }
            }
            if (turn.isWaiting()) {
                counted = lookAround(run, since, counted);
            }
            if (turn.isWaiting()) {
                Thread.yield();
            }
        }
        attendsNoMore(run);
    }

    /**
     * What another slot was given may wait for its processor, while this one has one; and whoever is told what has ended may
     * have more to do.
     *
     * @param counted up to when the time that the slot waits awake is counted
     * @return the same
     */
    private long lookAround(BodyRun run, long since, long counted) {
        run.turn().stillAwake();
        if (!lock.tryLock()) {
            return counted;
        }
        long now;
        PendingSend due;
        try {
            now = System.nanoTime();
            assignment.waitedAwake(now - counted);
            due = assignment.takeOver(run, now) == null
                    ? assignment.reporting().dueAfter(now - since, now)
                    : PendingSend.NOTHING;
            run.turn().stayAwake(assignment.awakeNanos(run, now - since));
        } finally {
            unlock();
        }
        host.port().send(due);
        return now;
    }
}
