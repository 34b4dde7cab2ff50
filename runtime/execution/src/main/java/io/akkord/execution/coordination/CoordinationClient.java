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
import io.akkord.execution.value.ValueCodec;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** An {@link ArbiterClient} with a clock and a thread, which lives only while there is something to say. */
public final class CoordinationClient {

    private static final Duration BEAT = Duration.ofMillis(ArbiterClient.BEAT_MILLIS);
    private static final int BEATS_UNTIL_DOUBT = 4;

    /** Counted in beats, which do not go on while the process stands still. */
    private static final int BEATS_OF_PATIENCE = 120;

    private final ArbiterClient asker;
    private final ArbiterChannel channel;
    private final ScheduledThreadPoolExecutor sender = new ScheduledThreadPoolExecutor(1, CoordinationClient::thread);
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
        this.asker = new ArbiterClient(owner);
        this.channel = channel;
        sender.setKeepAliveTime(1, TimeUnit.SECONDS);
        sender.allowCoreThreadTimeOut(true);
        sender.setRemoveOnCancelPolicy(true);
    }

    private static Thread thread(Runnable body) {
        Thread thread = new Thread(null, body, "akkord-coordination", 0, false);
        thread.setContextClassLoader(CoordinationClient.class.getClassLoader());
        thread.setDaemon(true);
        return thread;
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

    /** Waits for the places of one try, which has begun then. */
    public synchronized Permit awaitPermit(List<Limit> limits, int priority) throws InterruptedException {
        Permit permit = new TicketPermit(this, ask(Ask.permit(limits, new Precedence(priority, 0))));
        try {
            while (!permit.isHeld()) {
                requireService();
                wait();
            }
            permit.begin();
            return permit;
        } finally {
            if (!permit.isInUse()) {
                permit.leave();
            }
        }
    }

    private synchronized Ticket ask(Ask ask) {
        Ticket ticket = asker.ask(ask);
        changed();
        return ticket;
    }

    synchronized boolean advance(Ticket ticket, Phase phase) {
        boolean isOpen = asker.advance(ticket, phase);
        changed();
        return isOpen;
    }

    synchronized void drop(Ticket ticket) {
        asker.drop(ticket);
        changed();
    }

    synchronized void leave(Ticket ticket) {
        if (ticket.isInUse()) {
            advance(ticket, Phase.AWAY);
        } else {
            drop(ticket);
        }
    }

    synchronized boolean isInUse(Ticket ticket) {
        return ticket.isInUse();
    }

    synchronized boolean holds(Ticket ticket) {
        return asker.holds(ticket, channel.nanoTime());
    }

    /** Asks, and waits for the answer. When the time is over it is still the arbiter who says no: it may just have said yes. */
    Ticket answered(Ask ask, Duration wait) {
        // An interrupt at the barrier must not lose an item that is on its way back.
        if (ask.kind() != Ask.Kind.PUT_BACK) {
            CommitBarrier.await();
        }
        return awaitAnswer(ask, wait);
    }

    private synchronized Ticket awaitAnswer(Ask ask, Duration wait) {
        if (!closed) {
            refusal = null;
        }
        Ticket ticket = ask(ask);
        boolean mayLoseItem = ask.kind() == Ask.Kind.TAKE || ask.kind() == Ask.Kind.PUT_BACK;
        boolean interrupted = !await(() -> ticket.answer() != null, TimeUnit.NANOSECONDS.convert(wait));
        if (ticket.answer() == null && (!interrupted || mayLoseItem)) {
            advance(ticket, Phase.LAST_TRY);
            long last = beats + (interrupted ? BEATS_UNTIL_DOUBT * 2 : BEATS_OF_PATIENCE);
            while (!await(() -> ticket.answer() != null || beats > last, Long.MAX_VALUE)) {
                interrupted = true;
                if (!mayLoseItem) {
                    break;
                }
            }
        }
        return finish(ticket, interrupted);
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
    synchronized void release(Ticket ticket) {
        drop(ticket);
        long version = asker.nextVersion();
        if (!await(() -> asker.isHeard(version), BEAT.toNanos() * BEATS_UNTIL_DOUBT)) {
            Thread.currentThread().interrupt();
        }
    }

    /** False if the thread was interrupted, which it is not any more then. */
    private synchronized boolean await(BooleanSupplier condition, long nanos) {
        long since = System.nanoTime();
        try {
            for (long left = nanos;
                    left > 0 && refusal == null && !condition.getAsBoolean();
                    left = nanos - (System.nanoTime() - since)) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
            return true;
        } catch (InterruptedException e) {
            return false;
        }
    }

    public void received(Reply reply) {
        synchronized (this) {
            asker.received(reply);
            turnedAway = false;
            lastReplyBeat = beats;
            changed();
            notifyAll();
        }
        listener.run();
    }

    /** Fails those who wait for an answer; permits go on waiting. */
    public synchronized void refused(String why) {
        refusal = why;
        turnedAway = true;
        notifyAll();
    }

    /** Fails those who wait for an answer because this client lacks the right to ask. */
    public synchronized void rejected(String why) {
        rejection = why;
        refused(why);
    }

    private boolean hasNothingToSay() {
        return asker.isIdle() || (turnedAway && asker.wantsNothing());
    }

    private void changed() {
        if (closed) {
            return;
        }
        if (asker.hasNews()) {
            sender.execute(() -> send(asker::hasNews));
        }
        if (!beating && !hasNothingToSay()) {
            beating = true;
            Future<?> unused = after(BEAT, this::beat);
        }
    }

    Future<?> after(Duration pause, Runnable action) {
        return sender.schedule(action, pause.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void beat() {
        if (countBeat()) {
            channel.doubt();
        }
        send(() -> !closed && !hasNothingToSay());
    }

    /** Whether it is time to doubt the way. */
    private synchronized boolean countBeat() {
        beats++;
        beating = false;
        changed();
        notifyAll();
        return (beats - lastReplyBeat) % BEATS_UNTIL_DOUBT == 0;
    }

    private void send(BooleanSupplier isDue) {
        Request request;
        synchronized (this) {
            if (!isDue.getAsBoolean()) {
                return;
            }
            request = asker.request(channel.nanoTime());
        }
        channel.send(request, this);
    }

    /** Says once what it wants no more. What is still in use is free when the lease ends. */
    public synchronized void close(String why) {
        if (closed) {
            return;
        }
        if (!hasNothingToSay()) {
            asker.dropWaiting();
            sender.execute(() -> send(() -> true));
        }
        closed = true;
        refused(why);
    }
}
