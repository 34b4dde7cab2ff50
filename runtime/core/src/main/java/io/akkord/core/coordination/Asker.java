package io.akkord.core.coordination;

import io.akkord.core.coordination.Answer.Outcome;
import io.akkord.core.coordination.Request.Phase;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A process's end of the protocol: what it wants and holds, and when it says so. One request is under way at a time, with all that has
 * changed meanwhile; it is repeated with each beat. An asker that wants nothing is silent and lets its lease run out.
 *
 * <p>When it finds its lease ended, its locks are lost and the changes that it had sent have an unknown outcome; all else is asked
 * again. So an ask is first sent under a lease that has time left.
 */
public final class Asker {

    public static final long BEAT_MILLIS = 500;

    /** Of a request, for each of permits, writes and the rest: those who wait leave room for what they wait for. */
    private static final int BYTES_A_SHARE = 64 * 1024;

    private static final long SPARE_NANOS = 2_000_000_000L;

    /** An ask until it is dropped. */
    public static final class Ticket {
        private final long number;
        private final Ask ask;
        private Phase phase = Phase.WAITING;
        private boolean sent;
        private @Nullable Answer answer;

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

        private int share() {
            return ask.kind() == Ask.Kind.PERMIT ? 0 : ask.value().length > 0 ? 1 : 2;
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

    public Asker(String owner) {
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

    /** Whether a request is due before the next beat. */
    public boolean hasNews() {
        return changed && !underWay;
    }

    /** What to send now. */
    public Request request(long nowNanos) {
        boolean hasTime = isCertain(nowNanos + SPARE_NANOS);
        boolean more = hasTime && admitUnsent();
        version = more ? version + 1 : nextVersion();
        changed = !hasTime && open.values().stream().anyMatch(ticket -> !ticket.sent);
        underWay = true;
        return new Request(
                owner,
                lease,
                version,
                nowNanos,
                open.values().stream()
                        .filter(ticket -> ticket.sent)
                        .map(ticket -> new Request.Entry(ticket.number, ticket.phase, ticket.ask))
                        .toList());
    }

    private boolean admitUnsent() {
        int[] bytes = new int[3];
        boolean any = false;
        for (Ticket ticket : open.values()) {
            bytes[ticket.share()] += ticket.ask.messageBytes();
            if (!ticket.sent && bytes[ticket.share()] <= BYTES_A_SHARE) {
                ticket.sent = true;
                any = true;
            }
        }
        return any;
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
        reply.answers().forEach(this::answered);
    }

    private void answered(Answer answer) {
        Ticket ticket = open.get(answer.ask());
        if (ticket == null || (ticket.answer != null && answer.done())) {
            return;
        }
        ticket.answer = answer;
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
                answered(Answer.of(ticket.number, Outcome.UNKNOWN));
            } else if (ticket.ask.kind() == Ask.Kind.LOCK && ticket.answer != null) {
                remove(ticket);
            } else {
                ticket.answer = null;
            }
        }
    }
}
