package io.akkord.actors.node;

import akka.actor.ActorCell;
import akka.dispatch.Mailbox;
import io.akkord.api.internal.memory.HeapReserve;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Holds back the work of a dispatcher while the heap is full. If some work runs out of memory all the same, it stops the
 * actors and reports that, so that the node starts them again from its journal.
 */
final class GuardedExecutor extends PoolExecutor {

    private final FatalErrors errors;

    GuardedExecutor(ExecutorService pool, FatalErrors errors) {
        super(pool);
        this.errors = errors;
    }

    /** Runs at most once, because a pool that cannot start a thread throws although it has taken the work. */
    private final class Guarded extends AtomicBoolean implements Runnable {
        private final Runnable work;

        Guarded(Runnable work) {
            this.work = work;
        }

        @Override
        public void run() {
            if (!getAndSet(true)) {
                HeapReserve.awaitRoom();
                try {
                    if (work instanceof Mailbox mailbox) {
                        runActor(mailbox);
                    } else {
                        work.run();
                    }
                } catch (VirtualMachineError | LinkageError fatal) {
                    errors.report(fatal);
                }
            }
        }
    }

    /**
     * After an error, Akka would give the next message to an actor whose state is half changed, and it might persist that. The
     * mailbox is scheduled again before the error arrives here, so the lock keeps that run out until it is suspended.
     */
    private void runActor(Mailbox mailbox) {
        synchronized (mailbox) {
            try {
                if (errors.hasOccurred() && isOwn(mailbox)) {
                    // No task is to begin, and perhaps fill the heap again, while the actor system ends.
                    mailbox.suspend();
                }
                mailbox.run();
            } catch (VirtualMachineError | LinkageError fatal) {
                mailbox.suspend();
                throw fatal;
            }
        }
    }

    /** Akka's own actors need their messages in order to end. */
    private static boolean isOwn(Mailbox mailbox) {
        ActorCell actor = mailbox.actor();
        return actor != null && actor.self().path().toStringWithoutAddress().startsWith("/system/akkord-");
    }

    /** A mailbox counts as scheduled from before this call, so its actor would never run again if the call failed. */
    @Override
    public void execute(Runnable work) {
        Guarded guarded = null;
        while (true) {
            try {
                guarded = guarded == null ? new Guarded(work) : guarded;
                pool.execute(guarded);
                return;
            } catch (OutOfMemoryError _) {
                HeapReserve.backOff();
            }
        }
    }
}
