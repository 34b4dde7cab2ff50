package io.akkord.actors.outbox;

import akka.actor.NoSerializationVerificationNeeded;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.akkord.actors.membership.Addresses;
import io.akkord.actors.membership.Members;
import io.akkord.api.Results;
import io.akkord.api.internal.Redaction;
import io.akkord.core.outbox.OutboxDelivery;
import io.akkord.persistence.outbox.OutboxTable;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Claims rows of the outbox and delivers them. Every coordinator has a relay. It polls often while it expects a commit, and ever
 * more rarely afterwards. A row whose delivery breaks off for any reason is claimed again when its claim has expired.
 */
final class OutboxRelay extends AbstractBehavior<OutboxRelay.Message> {

    private static final Logger LOG = LoggerFactory.getLogger(OutboxRelay.class);
    private static final int BATCH = 16;
    private static final int MOST_ROWS = 256;
    private static final long MOST_BYTES = 16 << 20;

    sealed interface Message extends NoSerializationVerificationNeeded {}

    enum Prompt implements Message {
        EXPECT_COMMIT,
        POLL,
        REMIND
    }

    private record Polled(OutboxCourier.Claims claims) implements Message {}

    private record Ended(int bytes, OutboxCourier.Claims next) implements Message {}

    private final TimerScheduler<Message> timers;
    private final OutboxCourier courier;

    /** Nothing is expected at the start. */
    private long activeNanos = System.nanoTime() - Duration.ofMinutes(1).toNanos();

    private long pollNanos;
    private boolean isPolling;
    private boolean isFailing;
    private int rows;
    private long bytes;

    private OutboxRelay(ActorContext<Message> context, TimerScheduler<Message> timers, OutboxCourier courier) {
        super(context);
        this.timers = timers;
        this.courier = courier;
        timers.startTimerWithFixedDelay(Prompt.REMIND, Prompt.REMIND, Duration.ofMinutes(1), Duration.ofHours(1));
        pollWithin(Duration.ZERO);
    }

    static Behavior<Message> create(OutboxCourier courier) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new OutboxRelay(context, timers, courier)));
    }

    @Override
    public Receive<Message> createReceive() {
        return newReceiveBuilder().onAnyMessage(this::onMessage).build();
    }

    private Behavior<Message> onMessage(Message message) {
        return switch (message) {
            case Prompt.EXPECT_COMMIT -> hurry();
            case Prompt.POLL -> poll();
            case Prompt.REMIND -> remind();
            case Polled polled -> onPolled(polled);
            case Ended ended -> onEnded(ended);
        };
    }

    private Behavior<Message> hurry() {
        activeNanos = System.nanoTime();
        return pollLater();
    }

    private Behavior<Message> pollLater() {
        return pollWithin(OutboxDelivery.pauseAfter(System.nanoTime() - activeNanos));
    }

    private Behavior<Message> pollWithin(Duration pause) {
        long due = System.nanoTime() + pause.toNanos();
        if (!isPolling && (!timers.isTimerActive(Prompt.POLL) || due - pollNanos < 0)) {
            pollNanos = due;
            timers.startSingleTimer(Prompt.POLL, pause);
        }
        return this;
    }

    private Behavior<Message> poll() {
        if (rows >= MOST_ROWS || bytes >= MOST_BYTES || !isMember()) {
            return pollLater();
        }
        isPolling = true;
        getContext().pipeToSelf(courier.claim(BATCH), (claims, error) -> new Polled(orNone(claims, error)));
        return this;
    }

    /** A node that is joining or leaving would claim rows that it cannot deliver. */
    private boolean isMember() {
        ActorSystem<?> system = getContext().getSystem();
        return Addresses.isAlone(system) || Members.coordinators(system).contains(system.address());
    }

    private Behavior<Message> onPolled(Polled polled) {
        isPolling = false;
        deliver(polled.claims());
        return polled.claims().rows().size() == BATCH ? poll() : pollLater();
    }

    private Behavior<Message> onEnded(Ended ended) {
        rows--;
        bytes -= ended.bytes();
        deliver(ended.next());
        return ended.next().rows().isEmpty() ? hurry() : this;
    }

    private void deliver(OutboxCourier.Claims claims) {
        for (OutboxTable.Claim row : claims.rows()) {
            rows++;
            bytes += row.request().length;
            getContext()
                    .pipeToSelf(
                            courier.deliver(row, claims.nanos()),
                            (next, error) -> new Ended(row.request().length, orNone(next, error)));
        }
    }

    private OutboxCourier.Claims orNone(OutboxCourier.@Nullable Claims claims, @Nullable Throwable error) {
        if (error != null && !isFailing) {
            LOG.warn(
                    "the outbox cannot be used, so starts and signals of transactions wait: {}",
                    Redaction.message(Results.causeOf(error).toString()));
        }
        isFailing = error != null;
        return claims == null ? OutboxCourier.Claims.NONE : claims;
    }

    private Behavior<Message> remind() {
        courier.reportRefused();
        return this;
    }
}
