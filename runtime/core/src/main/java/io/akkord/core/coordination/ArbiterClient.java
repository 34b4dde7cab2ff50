package io.akkord.core.coordination;

import io.akkord.core.coordination.Answer.Outcome;
import io.akkord.core.coordination.Request.Phase;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The client side of the coordination protocol. It tracks what one process wants and holds, and decides when to tell
 * the arbiter. One request is under way at a time, with all that has changed meanwhile; it is repeated with each beat.
 * An asker that wants nothing is silent and lets its lease run out.
 *
 * <p>When it finds its lease ended, its locks are lost and the changes that it had sent have an unknown outcome; all else is asked
 * again. So an ask is first sent under a lease that has time left.
 */
public final class ArbiterClient {

    public static final long BEAT_MILLIS = 500;

    /** Of the asks that one request spells out. Those that the arbiter has heard go by their numbers. */
    private static final int BYTES_A_REQUEST = 64 * 1024;

    /** So many entries, and as many answers, fit a message. */
    private static final int MOST_ENTRIES = 6500;

    /** Asks that may wait leave room for what they wait for. */
    private static final int MOST_ENTRIES_TO_WAIT = 6000;

    private static final long SPARE_NANOS = 2_000_000_000L;

    /** An ask until it is dropped. */
    public static final class Ticket {
        private final long number;
        private final Ask ask;
        private Phase phase = Phase.WAITING;
        private boolean sent;
        private @Nullable Answer answer;

        /** The version that first spelled it out; 0 if that is still to come, or to come again. */
        private long spelledIn;

        /** Replies to later versions have its answer. */
        private long answeredIn;

        private Ticket(long number, Ask ask) {
            this.number = number;
            this.ask = ask;
        }

        public @Nullable Answer answer() {
            return answer;
        }

        /** Whether a body has begun by this permit and not ended. */
        public boolean isInUse() {
            return phase == Phase.BEGUN || phase == Phase.AWAY;
        }
    }

    private final String owner;
    private final Map<Long, Ticket> open = new LinkedHashMap<>();
    private long lastNumber;
    private long lease;
    private long certainUntilNanos;
    private long version;
    private long heardVersion;
    private boolean changed;
    private boolean underWay;

    public ArbiterClient(String owner) {
        this.owner = owner;
    }

    public Ticket ask(Ask ask) {
        Ticket ticket = new Ticket(++lastNumber, ask);
        open.put(ticket.number, ticket);
        changed = true;
        return ticket;
    }

    /** Takes an ask to a later phase; false if it is not open. */
    public boolean advance(Ticket ticket, Phase phase) {
        if (!open.containsKey(ticket.number) || ticket.phase == Phase.ENDED) {
            return false;
        }
        changed |= ticket.phase != phase;
        ticket.phase = phase;
        return true;
    }

    /** Gives an ask up, and back what it holds. One that has used a rate stays until that is counted. */
    public void drop(Ticket ticket) {
        if (ticket.phase == Phase.ENDED) {
            return;
        }
        if (!ticket.isInUse() || ticket.ask.needs().stream().noneMatch(Need::isRate)) {
            remove(ticket);
        }
        changed |= ticket.isInUse();
        ticket.phase = Phase.ENDED;
    }

    private void remove(Ticket ticket) {
        changed |= open.remove(ticket.number) != null;
    }

    /** Drops all but the locks that are held and the permits in use. */
    public void dropWaiting() {
        List.copyOf(open.values()).stream()
                .filter(ticket -> ticket.ask.kind() == Ask.Kind.LOCK ? ticket.answer == null : !ticket.isInUse())
                .forEach(this::drop);
    }

    /** Whether it was granted, and certainly has not been given to anybody else. */
    public boolean holds(Ticket ticket, long nowNanos) {
        return ticket.answer != null
                && ticket.phase != Phase.ENDED
                && open.containsKey(ticket.number)
                && isCertain(nowNanos);
    }

    private boolean isCertain(long nanos) {
        return lease != 0 && nanos - certainUntilNanos < 0;
    }

    /** The version of the first request that has all changes so far. */
    public long nextVersion() {
        return changed ? version + 1 : version;
    }

    public boolean isHeard(long wanted) {
        return heardVersion >= wanted;
    }

    /** Whether there is nothing to say, not even with a beat. */
    public boolean isIdle() {
        return open.isEmpty() && isHeard(nextVersion());
    }

    /** Tells whether nothing is held or asked for, even if the arbiter has not heard that yet. */
    public boolean wantsNothing() {
        return open.isEmpty();
    }

    /** Whether a request is due before the next beat. */
    public boolean hasNews() {
        return changed && !underWay;
    }

    /** What to send now. */
    public Request request(long nowNanos) {
        boolean isNew = changed
                || open.values().stream().anyMatch(ticket -> ticket.answer != null && ticket.answeredIn == version);
        changed = false;
        underWay = true;
        Set<Ticket> spelled = toSpellOut(isCertain(nowNanos + SPARE_NANOS));
        List<Ticket> fresh =
                spelled.stream().filter(ticket -> ticket.spelledIn == 0).toList();
        if (isNew || !fresh.isEmpty()) {
            version++;
        }
        for (Ticket ticket : fresh) {
            ticket.sent = true;
            ticket.spelledIn = version;
        }
        return new Request(
                owner,
                lease,
                version,
                nowNanos,
                open.values().stream()
                        .filter(ticket -> ticket.sent)
                        .map(ticket -> new Request.Entry(
                                ticket.number,
                                ticket.phase,
                                spelled.contains(ticket) ? Optional.of(ticket.ask) : Optional.empty()))
                        .toList());
    }

    /** What has to wait for the next request is news. */
    private Set<Ticket> toSpellOut(boolean hasTime) {
        Set<Ticket> chosen = new HashSet<>();
        long entries = open.values().stream().filter(ticket -> ticket.sent).count();
        int bytes = 0;
        for (Ticket ticket : unheard()) {
            if (ticket.sent || entries < (ticket.ask.kind().mayWait() ? MOST_ENTRIES_TO_WAIT : MOST_ENTRIES)) {
                bytes += ticket.ask.messageBytes();
                if (bytes > BYTES_A_REQUEST || !(ticket.sent || hasTime)) {
                    changed = true;
                    break;
                }
                entries += ticket.sent ? 0 : 1;
                chosen.add(ticket);
            }
        }
        return chosen;
    }

    /** Bodies that have begun come first, so that they count before others are admitted. */
    private List<Ticket> unheard() {
        return open.values().stream()
                .filter(ticket -> ticket.spelledIn == 0 || !isHeard(ticket.spelledIn))
                .sorted(Comparator.comparing(ticket -> !ticket.phase.hasBegun()))
                .toList();
    }

    public void received(Reply reply) {
        if (reply.lease() < lease) {
            return;
        }
        if (reply.lease() > lease) {
            beginLease(reply);
        }
        if (reply.certainUntilNanos() - certainUntilNanos > 0) {
            certainUntilNanos = reply.certainUntilNanos();
        }
        // It may go back: a new life of the arbiter can take a late request for the latest.
        heardVersion = reply.version();
        underWay &= heardVersion < version;
        Map<Long, Answer> answers = reply.answers().stream().collect(Collectors.toMap(Answer::ask, answer -> answer));
        List.copyOf(open.values()).forEach(ticket -> heard(ticket, answers.get(ticket.number)));
    }

    /** A new life of the arbiter does not know who waits, nor grants that its journal has lost. */
    private void heard(Ticket ticket, @Nullable Answer answer) {
        if (answer != null && answer.outcome() != Outcome.UNKNOWN) {
            answered(ticket, answer);
        } else if (ticket.answer == null
                ? answer != null && isHeard(ticket.spelledIn)
                : isHeard(ticket.answeredIn + 1)) {
            forgotten(ticket);
        }
    }

    private void forgotten(Ticket ticket) {
        changed = true;
        if ((ticket.ask.kind() == Ask.Kind.LOCK || ticket.ask.kind() == Ask.Kind.BORROW) && ticket.answer != null) {
            remove(ticket);
        } else {
            ticket.answer = null;
            ticket.spelledIn = 0;
        }
    }

    private void answered(Ticket ticket, Answer answer) {
        if (ticket.answer != null && answer.done()) {
            return;
        }
        ticket.answer = answer;
        ticket.answeredIn = version;
        if (!answer.done() || !ticket.ask.kind().holds()) {
            remove(ticket);
        }
    }

    private void beginLease(Reply reply) {
        lease = reply.lease();
        certainUntilNanos = reply.certainUntilNanos();
        changed = true;
        underWay = false;
        for (Ticket ticket : List.copyOf(open.values())) {
            if (ticket.sent && ticket.ask.kind().changes()) {
                answered(ticket, Answer.of(ticket.number, Outcome.UNKNOWN));
            } else {
                forgotten(ticket);
            }
        }
    }
}
