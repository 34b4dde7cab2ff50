package io.akkord.simulation.engine;

import java.util.ArrayDeque;

/** Something that can die, and that can freeze: then everything that should happen in it happens when it thaws. */
public class SimProcess {

    private final VirtualTime time;
    private final ArrayDeque<Runnable> deferred = new ArrayDeque<>();
    private boolean alive = true;
    private boolean frozen;
    private long frozenSince;
    private long frozenNanos;

    public SimProcess(VirtualTime time) {
        this.time = time;
    }

    public final boolean isAlive() {
        return alive;
    }

    public final boolean isFrozen() {
        return frozen;
    }

    /** The time without that for which it was frozen. */
    public final long awakeNanos() {
        return (frozen ? frozenSince : time.now()) - frozenNanos;
    }

    /** Lets something happen in this process after a while, if it lives then. */
    public final void after(long nanos, Runnable action) {
        time.after(nanos, () -> happen(action));
    }

    /** Lets something happen in this process now, or when it thaws, if it lives then. */
    public final void happen(Runnable action) {
        if (frozen) {
            deferred.add(() -> happen(action));
        } else if (alive) {
            action.run();
        }
    }

    public final void every(long nanos, Runnable action) {
        after(nanos, () -> {
            action.run();
            every(nanos, action);
        });
    }

    public void die() {
        alive = false;
        frozen = false;
        deferred.clear();
    }

    public final void freeze() {
        frozenSince = frozen ? frozenSince : time.now();
        frozen = true;
    }

    public final void thaw() {
        frozenNanos += frozen ? time.now() - frozenSince : 0;
        frozen = false;
        for (int n = deferred.size(); n > 0; n--) {
            time.after(0, deferred.remove());
        }
    }
}
