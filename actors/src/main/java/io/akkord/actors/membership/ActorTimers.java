package io.akkord.actors.membership;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.TimerScheduler;
import io.akkord.core.time.Timers;
import io.akkord.execution.clock.AwakeClock;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** The timers of a core component that an actor hosts. Each action reaches the actor as a message, which it must run. */
public final class ActorTimers<M> implements Timers {
    private final LongSupplier clock;
    private final ActorRef<M> self;
    private final TimerScheduler<M> timers;
    private final Function<Runnable, M> message;

    /** @param message wraps an action in a message of the actor's protocol */
    public ActorTimers(ActorRef<M> self, TimerScheduler<M> timers, Function<Runnable, M> message) {
        this(self, timers, message, AwakeClock::nanoTime);
    }

    ActorTimers(ActorRef<M> self, TimerScheduler<M> timers, Function<Runnable, M> message, LongSupplier clock) {
        this.clock = clock;
        this.self = self;
        this.timers = timers;
        this.message = message;
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public long nanos() {
        return clock.getAsLong();
    }

    @Override
    public void execute(Runnable action) {
        self.tell(message.apply(action));
    }

    @Override
    public Timer after(Duration delay, Runnable action) {
        Scheduled scheduled = new Scheduled(action);
        timers.startSingleTimer(scheduled, message.apply(scheduled), delay);
        return scheduled;
    }

    /** The flag covers a message that the actor has already put into its backlog. */
    private final class Scheduled implements Runnable, Timer {
        private final Runnable action;
        private boolean isCancelled;

        Scheduled(Runnable action) {
            this.action = action;
        }

        @Override
        public void run() {
            if (!isCancelled) {
                action.run();
            }
        }

        @Override
        public void cancel() {
            isCancelled = true;
            timers.cancel(this);
        }
    }
}
