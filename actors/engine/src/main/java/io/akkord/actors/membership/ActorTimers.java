package io.akkord.actors.membership;

import akka.actor.Scheduler;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import io.akkord.core.time.Timers;
import io.akkord.execution.clock.AwakeClock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/** The timers of a core component that an actor hosts. Each action reaches the actor as a message, which it must run. */
public final class ActorTimers<M> implements Timers {
    /** Sends the actor a message after a delay, and returns what cancels that. */
    private interface Delivery<M> {
        Runnable after(Duration delay, M message);
    }

    private final LongSupplier clock;
    private final ActorRef<M> self;
    private final Delivery<M> delivery;
    private final Function<Runnable, M> message;
    private final Set<Scheduled> pending = new HashSet<>();

    /** @param message wraps an action in a message of the actor's protocol */
    public ActorTimers(ActorRef<M> self, TimerScheduler<M> timers, Function<Runnable, M> message) {
        this(self, timers, message, AwakeClock::nanoTime);
    }

    ActorTimers(ActorRef<M> self, TimerScheduler<M> timers, Function<Runnable, M> message, LongSupplier clock) {
        this(clock, self, message, (delay, due) -> {
            Object key = new Object();
            timers.startSingleTimer(key, due, delay);
            return () -> timers.cancel(key);
        });
    }

    private ActorTimers(LongSupplier clock, ActorRef<M> self, Function<Runnable, M> message, Delivery<M> delivery) {
        this.clock = clock;
        this.self = self;
        this.delivery = delivery;
        this.message = message;
    }

    /** For an actor that is never restarted, and calls {@link #stop} at its end. These cost much less than Akka's timers. */
    public static <M> ActorTimers<M> untilStopped(ActorContext<M> context, Function<Runnable, M> message) {
        ActorRef<M> self = context.getSelf();
        Scheduler scheduler = context.getSystem().classicSystem().scheduler();
        return new ActorTimers<>(AwakeClock::nanoTime, self, message, (delay, due) -> {
            FiniteDuration nanos = FiniteDuration.apply(TimeUnit.NANOSECONDS.convert(delay), TimeUnit.NANOSECONDS);
            return scheduler.scheduleOnce(nanos, (Runnable) () -> self.tell(due), ExecutionContext.parasitic$.MODULE$)
                    ::cancel;
        });
    }

    /** Cancels all timers. */
    public void stop() {
        List.copyOf(pending).forEach(Scheduled::cancel);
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
        scheduled.cancellation = delivery.after(delay, message.apply(scheduled));
        pending.add(scheduled);
        return scheduled;
    }

    /** A cancelled timer may already have sent its message, which then does nothing. */
    private final class Scheduled implements Runnable, Timer {
        private final Runnable action;
        private Runnable cancellation = () -> {};

        Scheduled(Runnable action) {
            this.action = action;
        }

        @Override
        public void run() {
            if (pending.remove(this)) {
                action.run();
            }
        }

        @Override
        public void cancel() {
            if (pending.remove(this)) {
                cancellation.run();
            }
        }
    }
}
