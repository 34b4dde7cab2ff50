package io.akkord.execution.task;

import io.akkord.api.internal.memory.HeapReserve;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** A thread that runs bodies; leaves no trace of one body for the next. */
final class Slot extends Thread {

    private final SlotExecutor executor;
    private int number;
    private final boolean isForSteps;

    /** The step for which this thread was made, until it begins. */
    private @Nullable TaskRun first;

    private @Nullable TaskRun current;
    private boolean retired;
    private boolean lent;

    Slot(SlotExecutor executor, int number) {
        this(executor, number, null);
    }

    /** Any thread may start a step, so the thread for it inherits no thread-local values. */
    private Slot(SlotExecutor executor, int number, @Nullable TaskRun step) {
        super(null, null, (step == null ? "akkord-slot-" : "akkord-step-") + number, 0, step == null);
        this.isForSteps = step != null;
        this.first = step;
        this.executor = executor;
        this.number = number;
        setDaemon(true);
        setContextClassLoader(executor.loader());
    }

    /** Makes a thread that begins with this step, and ends when no further one comes. */
    static Slot forSteps(SlotExecutor executor, int number, TaskRun step) {
        return new Slot(executor, number, step);
    }

    @Override
    public void run() {
        while ((first != null || !executor.isClosed()) && next()) {
            tidy();
        }
    }

    /** Runs the next body; false if this thread was given up meanwhile, or is not needed any more. */
    private boolean next() {
        TaskRun run;
        try {
            run = take();
        } catch (InterruptedException e) {
            // Somebody other than the run's owner interrupted this thread: a slot only ends when its executor does.
            return true;
        } catch (OutOfMemoryError _) {
            HeapReserve.backOff();
            return true;
        }
        if (run == null) {
            return false;
        }
        begin(run);
        runBehindBoundary(run);
        if (!end()) {
            return true;
        }
        if (!lent) {
            executor.cameBack();
        }
        return lent && !isForSteps && standBy();
    }

    /** A thread that was lent to a body takes the place of the next one that is lent, which is quicker than to start another. */
    private boolean standBy() {
        tidy();
        setName("akkord-spare-slot");
        OptionalInt place = executor.awaitPlace();
        if (place.isPresent()) {
            reinstate(place.getAsInt());
        }
        return place.isPresent();
    }

    private synchronized void reinstate(int place) {
        number = place;
        retired = false;
        lent = false;
        setName("akkord-slot-" + place);
    }

    private @Nullable TaskRun take() throws InterruptedException {
        if (!isForSteps) {
            return executor.take();
        }
        TaskRun step = first;
        first = null;
        return step == null ? executor.takeStep() : step;
    }

    private static void runBehindBoundary(TaskRun run) {
        try {
            run.runHere();
        } catch (Throwable e) {
            // What bodies and callbacks throw is caught further in; this is the memory running out while that is
            // logged.
        }
    }

    private synchronized void begin(TaskRun run) {
        current = run;
    }

    private synchronized boolean end() {
        current = null;
        return retired;
    }

    /** Gives this thread up if it still is with the run; false if it has come back or was given up before. */
    @SuppressWarnings("ReferenceEquality")
    synchronized boolean retire(TaskRun run) {
        if (current != run || retired) {
            return false;
        }
        retired = true;
        return true;
    }

    /** In this thread: it stays with the body of the run, and a new one is the slot; false if it was given up, or there is none. */
    synchronized boolean lend() {
        if (retired) {
            return false;
        }
        try {
            replace();
        } catch (OutOfMemoryError noThread) {
            return false;
        }
        retired = true;
        lent = true;
        setName("akkord-waiting-" + number);
        return true;
    }

    /** Starts the thread that takes the place of this one. Threads for steps are made when they are needed. */
    void replace() {
        if (!isForSteps && !executor.offerPlace(number)) {
            new Slot(executor, number).start();
        }
    }

    boolean isOf(SlotExecutor slots) {
        return executor == slots;
    }

    @SuppressWarnings("ReferenceEquality")
    void tidy() {
        if (getContextClassLoader() != executor.loader()) {
            setContextClassLoader(executor.loader());
        }
    }
}
