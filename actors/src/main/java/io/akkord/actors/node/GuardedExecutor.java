package io.akkord.actors.node;

import akka.actor.ActorCell;
import akka.dispatch.Mailbox;
import io.akkord.api.internal.memory.HeapReserve;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Holds back the work of a dispatcher while the heap is full. If some work runs out of memory all the same, it stops the
 * actors and reports that, so that the node starts them again from its journal.
 */
final class GuardedExecutor extends AbstractExecutorService {

    private final ExecutorService pool;
    private final FatalErrors errors;

    GuardedExecutor(ExecutorService pool, FatalErrors errors) {
        this.pool = pool;
        this.errors = errors;
    }

    private void run(Runnable work) {
        HeapReserve.awaitRoom();
        try {
            if (errors.hasOccurred() && work instanceof Mailbox mailbox && isOwn(mailbox)) {
                // No task is to begin, and perhaps fill the heap again, while the actor system ends.
                mailbox.suspend();
            }
            work.run();
        } catch (VirtualMachineError | LinkageError fatal) {
            if (work instanceof Mailbox mailbox) {
                // Akka would give the next message to an actor whose state is half changed, and it might persist that.
                mailbox.suspend();
            }
            errors.report(fatal);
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
        while (true) {
            try {
                pool.execute(() -> run(work));
                return;
            } catch (OutOfMemoryError _) {
                HeapReserve.backOff();
            }
        }
    }

    @Override
    public void shutdown() {
        pool.shutdown();
    }

    @Override
    public List<Runnable> shutdownNow() {
        return pool.shutdownNow();
    }

    @Override
    public boolean isShutdown() {
        return pool.isShutdown();
    }

    @Override
    public boolean isTerminated() {
        return pool.isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        return pool.awaitTermination(timeout, unit);
    }
}
