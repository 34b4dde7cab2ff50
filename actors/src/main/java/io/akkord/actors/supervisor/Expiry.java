package io.akkord.actors.supervisor;

import akka.actor.typed.javadsl.TimerScheduler;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.execution.clock.AwakeClock;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * When a supervisor that has nothing to do ends, and how seldom it looks until then: a graph that has ended only answers
 * questions, and thousands of them must not cost a processor.
 */
final class Expiry {

    /** Each tick after the end comes after twice the pause of the one before. */
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

    private static final Duration LAST_PAUSE = Duration.ofSeconds(16);

    private final TimerScheduler<GraphCommand> timers;
    private final IdleSupervisorRetention lingering;
    private final BooleanSupplier mayBeMissed;
    private boolean ended;
    /** Place among the graphs that have ended, behind all others until then; see {@link IdleSupervisorRetention}. */
    private long place = Long.MAX_VALUE;

    private Duration pause = FIRST_PAUSE;
    private long endedNanos;

    /** @param mayBeMissed whether nothing is left of the graph when its supervisor ends, and somebody may want its results */
    Expiry(TimerScheduler<GraphCommand> timers, IdleSupervisorRetention lingering, BooleanSupplier mayBeMissed) {
        this.timers = timers;
        this.lingering = lingering;
        this.mayBeMissed = mayBeMissed;
    }

    /** Whether the graph's end was noticed. */
    boolean isEnded() {
        return ended;
    }

    /** In each tick after the graph's end: the next one comes later. */
    void slowDown(int taskCount) {
        if (!ended) {
            ended = true;
            endedNanos = AwakeClock.nanoTime();
            place = lingering.ended(taskCount);
        }
        timers.startSingleTimer(new SupervisorMessage.Tick(), pause);
        Duration twice = pause.multipliedBy(2);
        if (twice.compareTo(LAST_PAUSE) <= 0 && twice.compareTo(linger()) < 0) {
            pause = twice;
        }
    }

    /** Whether nobody has asked for long enough. Who waited for the end without asking has as much time as who has just asked. */
    boolean isDue(long nanosSinceAsked) {
        long idleNanos = ended ? Math.min(nanosSinceAsked, AwakeClock.nanoTime() - endedNanos) : nanosSinceAsked;
        return idleNanos > linger().toNanos();
    }

    private Duration linger() {
        return mayBeMissed.getAsBoolean() ? lingering.longest() : lingering.from(place);
    }
}
