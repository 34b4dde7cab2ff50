package io.akkord.execution.coordination;

import io.akkord.api.AkkordException;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.Coordination;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.Limit;
import io.akkord.core.coordination.Answer;
import io.akkord.core.coordination.ArbiterClient;
import io.akkord.core.coordination.ArbiterClient.Ticket;
import io.akkord.core.coordination.Ask;
import io.akkord.core.coordination.Permit;
import io.akkord.core.coordination.Precedence;
import io.akkord.core.coordination.Reply;
import io.akkord.core.coordination.Request;
import io.akkord.core.coordination.Request.Phase;
import io.akkord.execution.call.CommitBarrier;
import io.akkord.execution.call.WorkflowThreads;
import io.akkord.execution.operation.UnrecordedCallError;
import io.akkord.execution.value.ValueCodec;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** An {@link ArbiterClient} that sends its requests and heartbeats, and lets callers wait for answers without holding a lock. */
public final class CoordinationClient {

    private static final Duration BEAT = Duration.ofMillis(ArbiterClient.BEAT_MILLIS);
    private static final int BEATS_UNTIL_DOUBT = 4;

    /** Counted in beats, which do not go on while the process stands still. */
    private static final int BEATS_OF_PATIENCE = 120;

    private final ArbiterClient asker;
    private final ArbiterChannel channel;
    private final ClientScheduler scheduler;
    private final Map<BooleanSupplier, CompletableFuture<Boolean>> waiters = new LinkedHashMap<>();
    private volatile Runnable listener = () -> {};
    private boolean beating;
    private long beats;
    private long lastReplyBeat;

    /** Why nothing is answered; null if it may be. */
    private @Nullable String refusal;

    /** The last refusal that was for lack of a right. */
    private @Nullable String rejection;

    /** Whether the last request was refused, so that it is pointless to report that nothing is wanted any more. */
    private boolean turnedAway;

    private boolean closed;

    /** @param owner names this client, and no other one ever */
    public CoordinationClient(String owner, ArbiterChannel channel) {
        this(owner, channel, new ThreadScheduler());
    }

    public CoordinationClient(String owner, ArbiterChannel channel, ClientScheduler scheduler) {
        this.asker = new ArbiterClient(owner);
        this.channel = channel;
        this.scheduler = scheduler;
    }

    /** What users have of it, for values of the codec's classes. */
    public Coordination coordination(ValueCodec codec) {
        return new NamedObjects(this, codec);
    }

    /**
     * Asks for the places of one try.
     *
     * @param news is run after each reply from now on, instead of what was given before
     */
    public Permit permit(List<Limit> limits, Precedence precedence, Runnable news) {
        listener = news;
        return new TicketPermit(this, ask(Ask.permit(limits, precedence)));
    }

    private Ticket ask(Ask ask) {
        return scheduler.get(() -> {
            Ticket ticket = asker.ask(ask);
            changed();
            return ticket;
        });
    }

    boolean advance(Ticket ticket, Phase phase) {
        return scheduler.get(() -> {
            boolean isOpen = asker.advance(ticket, phase);
            changed();
            return isOpen;
        });
    }

    void drop(Ticket ticket) {
        scheduler.locked(() -> {
            asker.drop(ticket);
            changed();
        });
    }

    void leave(Ticket ticket) {
        scheduler.locked(() -> {
            if (ticket.isInUse()) {
                advance(ticket, Phase.AWAY);
            } else {
                drop(ticket);
            }
        });
    }

    boolean isInUse(Ticket ticket) {
        return scheduler.get(() -> ticket.isInUse());
    }

    boolean holds(Ticket ticket) {
        return scheduler.get(() -> asker.holds(ticket, channel.nanoTime()));
    }

    /** Asks, and waits for the answer. When the time is over it is still the arbiter who says no: it may just have said yes. */
    Ticket answered(Ask ask, Duration wait) {
        if (WorkflowThreads.isInWorkflow()) {
            throw new UnrecordedCallError();
        }
        // An interrupt at the barrier must not lose an item that is on its way back.
        if (ask.kind() != Ask.Kind.PUT_BACK) {
            CommitBarrier.await();
        }
        return awaitAnswer(ask, wait);
    }

    private Ticket awaitAnswer(Ask ask, Duration wait) {
        long nanos = TimeUnit.NANOSECONDS.convert(wait);
        Ticket ticket = scheduler.get(() -> {
            if (!closed) {
                refusal = null;
            }
            Ticket asked = ask(ask);
            if (nanos <= 0) {
                advance(asked, Phase.LAST_TRY);
            }
            return asked;
        });
        boolean mayLoseItem = ask.kind() == Ask.Kind.TAKE || ask.kind() == Ask.Kind.PUT_BACK;
        boolean interrupted =
                nanos > 0 && !await(() -> ticket.answer() != null, done -> scheduler.awaitOthers(done, nanos));
        if (!interrupted || mayLoseItem) {
            long last = beginLastTry(ticket) + (interrupted ? BEATS_UNTIL_DOUBT * 2 : BEATS_OF_PATIENCE);
            boolean isLimited = interrupted;
            while (!await(
                    () -> ticket.answer() != null || (beats > last && (isLimited || !channel.isOwn())),
                    scheduler::awaitArbiter)) {
                interrupted = true;
                if (!mayLoseItem) {
                    break;
                }
            }
        }
        boolean wasInterrupted = interrupted;
        return scheduler.get(() -> finish(ticket, wasInterrupted));
    }

    /** Returns the number of the current beat. */
    private long beginLastTry(Ticket ticket) {
        return scheduler.get(() -> {
            if (ticket.answer() == null) {
                advance(ticket, Phase.LAST_TRY);
            }
            return beats;
        });
    }

    private Ticket finish(Ticket ticket, boolean interrupted) {
        Answer answer = ticket.answer();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        if (answer != null && (answer.done() || !interrupted)) {
            return ticket;
        }

        drop(ticket);
        requireService();
        throw interrupted
                ? new AkkordException("interrupted while waiting for an answer", new InterruptedException())
                : new ClusterUnavailableException("no coordinator answered within "
                        + BEAT.multipliedBy(BEATS_OF_PATIENCE).toSeconds()
                        + " s, and the change may or may not have been applied; check that a coordinator is"
                        + " running and can write its journal");
    }

    private void requireService() {
        if (refusal != null) {
            throw refusal.equals(rejection)
                    ? new GraphRejectedException(refusal)
                    : new ClusterUnavailableException(refusal);
        }
    }

    /** Gives a lock back, and waits a moment for that to be recorded: the program may end next. */
    void release(Ticket ticket) {
        awaitHeard(() -> drop(ticket));
    }

    /** Keeps a borrowed item from returning to its queue, and waits a moment for that to be recorded. */
    void acknowledge(Ticket ticket) {
        awaitHeard(() -> advance(ticket, Phase.ENDED));
    }

    private void awaitHeard(Runnable change) {
        BooleanSupplier isOver = scheduler.get(() -> {
            change.run();
            long version = asker.nextVersion();
            long last = beats + BEATS_UNTIL_DOUBT;
            return () -> asker.isHeard(version) || beats >= last;
        });
        if (!await(isOver, scheduler::awaitArbiter)) {
            Thread.currentThread().interrupt();
        }
    }

    private interface Wait {
        void until(CompletableFuture<?> done) throws InterruptedException;
    }

    /** Waits for a condition or a refusal. If the thread is interrupted, it clears the interrupt and returns false. */
    private boolean await(BooleanSupplier condition, Wait wait) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        BooleanSupplier isOver = () -> refusal != null || condition.getAsBoolean();
        boolean mustWait = scheduler.get(() -> {
            waiters.put(isOver, done);
            return !isOver.getAsBoolean();
        });
        try {
            if (mustWait) {
                wait.until(done);
            }
            return true;
        } catch (InterruptedException e) {
            return false;
        } finally {
            scheduler.locked(() -> waiters.remove(isOver));
        }
    }

    private void wakeWaiters() {
        waiters.forEach((isOver, done) -> {
            if (isOver.getAsBoolean()) {
                done.complete(true);
            }
        });
    }

    public void received(Reply reply) {
        scheduler.locked(() -> {
            asker.received(reply);
            turnedAway = false;
            lastReplyBeat = beats;
            changed();
            wakeWaiters();
        });
        listener.run();
    }

    /** Fails those who wait for an answer; permits go on waiting. */
    public void refused(String why) {
        scheduler.locked(() -> {
            refusal = why;
            turnedAway = true;
            wakeWaiters();
        });
    }

    /** Fails those who wait for an answer because this client lacks the right to ask. */
    public void rejected(String why) {
        scheduler.locked(() -> {
            rejection = why;
            refused(why);
        });
    }

    private boolean hasNothingToSay() {
        return asker.isIdle() || (turnedAway && asker.wantsNothing());
    }

    private void changed() {
        if (closed) {
            return;
        }
        if (asker.hasNews()) {
            scheduler.execute(() -> send(asker::hasNews));
        }
        if (!beating && !hasNothingToSay()) {
            beating = true;
            scheduler.after(BEAT, this::beat);
        }
    }

    private void beat() {
        if (countBeat()) {
            channel.doubt();
        }
        send(() -> !closed && !hasNothingToSay());
    }

    /** Whether it is time to doubt the way. */
    private boolean countBeat() {
        return scheduler.get(() -> {
            beats++;
            beating = false;
            changed();
            wakeWaiters();
            return (beats - lastReplyBeat) % BEATS_UNTIL_DOUBT == 0;
        });
    }

    private void send(BooleanSupplier isDue) {
        Optional<Request> request = scheduler.get(
                () -> isDue.getAsBoolean() ? Optional.of(asker.request(channel.nanoTime())) : Optional.empty());
        request.ifPresent(due -> channel.send(due, this));
    }

    /** Says once what it wants no more. What is still in use is free when the lease ends. */
    public void close(String why) {
        scheduler.locked(() -> {
            if (closed) {
                return;
            }
            if (!hasNothingToSay()) {
                asker.dropWaiting();
                scheduler.execute(() -> send(() -> true));
            }
            closed = true;
            refused(why);
        });
    }
}
