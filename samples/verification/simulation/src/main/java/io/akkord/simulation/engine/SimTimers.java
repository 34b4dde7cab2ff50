package io.akkord.simulation.engine;

import io.akkord.core.time.Timers;
import java.time.Duration;
import java.util.function.LongSupplier;

/** The clocks and timers of one component of a simulated process. */
public class SimTimers implements Timers {
    private final VirtualTime time;
    private final SimProcess process;
    private final LongSupplier nanos;
    private final boolean fires;
    private boolean isStopped;

    /** @param fires whether timers ever fire, which they need not if nothing can go wrong */
    public SimTimers(VirtualTime time, SimProcess process, LongSupplier nanos, boolean fires) {
        this.time = time;
        this.process = process;
        this.nanos = nanos;
        this.fires = fires;
    }

    public final void stop() {
        isStopped = true;
    }

    /** Runs an action after a latency, unless the component has stopped by then. */
    public final void later(long latencyNanos, Runnable action) {
        process.after(latencyNanos, () -> {
            if (!isStopped) {
                action.run();
            }
        });
    }

    @Override
    public long wallMillis() {
        return time.wallMillis();
    }

    @Override
    public long nanos() {
        return nanos.getAsLong();
    }

    @Override
    public void execute(Runnable action) {
        later(0, action);
    }

    @Override
    public Timer after(Duration delay, Runnable action) {
        if (!fires) {
            return Timer.NONE;
        }
        boolean[] isCancelled = {false};
        later(delay.toNanos(), () -> {
            if (!isCancelled[0]) {
                action.run();
            }
        });
        return () -> isCancelled[0] = true;
    }
}
