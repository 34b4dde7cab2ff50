package io.akkord.core.worker.slots;

import io.akkord.core.time.Timers;
import java.time.Duration;

/** Interrupts a body at its deadline, and gives it up if it ignores an interrupt for too long. */
public final class TaskWatch {
    /** A body that has a slot. */
    public interface Body {
        /** Returns how much of its deadline it has used. */
        long usedNanos();

        /** Interrupts it as late, unless only its result remains to be stored. Returns whether it did. */
        boolean interruptAsLate();

        /** Frees its slot. Returns false if it is about to end. */
        boolean giveUp();
    }

    private final Timers timers;
    private final Duration grace;
    private final Body body;
    private Timers.Timer timer = Timers.Timer.NONE;
    private boolean isInterrupted;

    public TaskWatch(Timers timers, Duration grace, Body body) {
        this.timers = timers;
        this.grace = grace;
        this.body = body;
    }

    /** The time is read again when the timer fires, since it does not count while the process is frozen. */
    public void enforce(Duration deadline) {
        if (!isInterrupted) {
            timer = timers.after(deadline.minusNanos(body.usedNanos()), () -> {
                if (body.usedNanos() < deadline.toNanos()) {
                    enforce(deadline);
                } else if (body.interruptAsLate()) {
                    interrupted();
                }
            });
        }
    }

    /** Starts the grace period, unless an earlier interrupt has done so. */
    public void interrupted() {
        if (!isInterrupted) {
            isInterrupted = true;
            timer.cancel();
            giveUpAt(timers.nanos() + grace.toNanos());
        }
    }

    public boolean isInterrupted() {
        return isInterrupted;
    }

    private void giveUpAt(long dueNanos) {
        timer = timers.after(Duration.ofNanos(dueNanos - timers.nanos()), () -> {
            if (timers.nanos() - dueNanos < 0) {
                giveUpAt(dueNanos);
            } else if (!body.giveUp()) {
                giveUpAt(timers.nanos() + grace.toNanos());
            }
        });
    }

    /** The body has left its slot. */
    public void cancel() {
        timer.cancel();
    }
}
