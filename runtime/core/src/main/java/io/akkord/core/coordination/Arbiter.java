package io.akkord.core.coordination;

import io.akkord.core.coordination.CoordinationEvent.AskAnswered;
import io.akkord.core.coordination.CoordinationEvent.CoordinationRestated;
import io.akkord.core.coordination.CoordinationEvent.CoordinationStarted;
import io.akkord.core.coordination.CoordinationEvent.LeaseBegun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The decisions of one life of a cluster's coordination. Owners have leases and grants have tokens, as the sessions and sequencers of
 * Chubby (Burrows, 2006). Every answer is a fact, that of a read too, and is kept until its owner leaves the ask out: so nothing is
 * done twice, and a life that was superseded answers nothing new. It does renew leases, which takes no write. Who waits is not recorded:
 * owners say it again.
 *
 * <p>Leases go by the {@code nowNanos} of each call, which leave out when this process stood still and could hear nobody.
 *
 * <p>A decision costs time in proportion to the asks that are open.
 */
public final class Arbiter {

    private static final int EVENTS_UNTIL_RESTATED = 2000;
    private static final int VALUE_BYTES_A_REPLY = 96 * 1024;
    private static final long NANOS_A_MILLI = 1_000_000;

    /** Tokens of a life begin at its time of day by this, so that they grow also behind a journal that has lost its end. */
    private static final long TOKENS_A_MILLI = 1000;

    /**
     * @param events applied already; to be recorded in one write
     * @param replies by owner; to be sent after that
     */
    public record Ruling(List<CoordinationEvent> events, Map<String, Reply> replies) {

        /** Whether all earlier events may be deleted once these are recorded. */
        public boolean restates() {
            return !events.isEmpty() && events.getFirst() instanceof CoordinationRestated;
        }
    }

    private final CoordinationState state;
    private final Duration leaseTime;
    private final LongSupplier sleeplessNanos;
    private final WaitingAsks asks;
    private final List<CoordinationEvent> events = new ArrayList<>();
    private final Set<String> toTell = new TreeSet<>();
    private long startNanos;
    private long startMillis;
    private int restatedEvents;

    /** @param sleeplessNanos the clock of rates: it never stands still, as the next life judges their uses by its time of day */
    public Arbiter(CoordinationState state, Duration leaseTime, LongSupplier sleeplessNanos) {
        this.sleeplessNanos = sleeplessNanos;
        this.state = state;
        this.leaseTime = leaseTime;
        this.asks = new WaitingAsks(state, this::record, this::rateMillis);
    }

    /** Begins the life; each owner has a whole lease from now on. */
    public void start(String node, long wallMillis, long nowNanos) {
        startNanos = sleeplessNanos.getAsLong();
        startMillis = Math.max(wallMillis, state.rates.latestMillis());
        state.leases.values().forEach(lease -> lease.heardMillis = millis(nowNanos));
        if (!state.leases.isEmpty()) {
            asks.regroup();
        }
        record(new CoordinationStarted(state.epoch() + 1, node, Math.max(state.token, wallMillis * TOKENS_A_MILLI)));
    }

    private static long millis(long nanos) {
        return nanos / NANOS_A_MILLI;
    }

    private long rateMillis() {
        return startMillis + millis(sleeplessNanos.getAsLong() - startNanos);
    }

    private void record(CoordinationEvent event) {
        state.apply(event);
        events.add(event);
        if (event instanceof AskAnswered answered) {
            toTell.add(answered.owner());
        }
    }

    public void received(Request request, long nowNanos) {
        Lease lease = leaseOf(request);
        lease.heardMillis = millis(nowNanos);
        lease.sentNanos = request.sentNanos();
        toTell.add(lease.owner);
        if (request.lease() == lease.number && request.version() >= lease.version()) {
            asks.replace(lease, request);
        }
    }

    /** An owner that knows a later lease than the journal, which has lost it, gets a still later one. */
    private Lease leaseOf(Request request) {
        Lease known = state.leases.get(request.owner());
        if (known != null && known.number >= request.lease()) {
            return known;
        }
        if (known != null) {
            asks.end(known);
        }
        record(new LeaseBegun(request.owner(), Math.max(state.token, request.lease()) + 1, 0));
        return Objects.requireNonNull(state.leases.get(request.owner()));
    }

    /** Ends the leases that have run out, and those of owners that are known to be dead. */
    public void expire(Predicate<String> isDead, long nowNanos) {
        for (Lease lease : List.copyOf(state.leases.values())) {
            if (millis(nowNanos) - lease.heardMillis > leaseTime.toMillis() || isDead.test(lease.owner)) {
                asks.end(lease);
            }
        }
    }

    /** Decides on all that has arrived since the last call. */
    public Ruling decide(long nowNanos) {
        state.rates.advance(rateMillis());
        asks.serve(millis(nowNanos));

        Map<String, Reply> replies = new TreeMap<>();
        toTell.stream()
                .map(state.leases::get)
                .filter(Objects::nonNull)
                .forEach(lease -> replies.put(lease.owner, reply(lease)));
        toTell.clear();
        return new Ruling(takeEvents(), replies);
    }

    /** A restatement is paid for by as many events as the last one had. */
    private List<CoordinationEvent> takeEvents() {
        List<CoordinationEvent> taken = List.copyOf(events);
        events.clear();
        if (state.eventsSinceRestated < Math.max(EVENTS_UNTIL_RESTATED, restatedEvents)) {
            return taken;
        }

        List<CoordinationEvent> all = state.restated();
        restatedEvents = all.size();
        state.eventsSinceRestated = 0;
        return all;
    }

    /** Values that do not fit come when the owner has left out those that did. */
    private Reply reply(Lease lease) {
        List<Answer> answers = new ArrayList<>(asks.unknown(lease));
        int room = VALUE_BYTES_A_REPLY;
        Set<Long> begun = lease.entries().stream()
                .filter(entry -> entry.phase().hasBegun())
                .map(Request.Entry::number)
                .collect(Collectors.toSet());
        for (AskAnswered answered : lease.answers.values()) {
            if (answered.answer().value().length > 0
                    && begun.contains(answered.answer().ask())) {
                // The owner has the item that it has borrowed.
                answers.add(Answer.of(answered.answer().ask(), answered.answer().outcome()));
            } else if (answered.answer().value().length <= room) {
                room -= answered.answer().value().length;
                answers.add(answered.answer());
            }
        }
        return new Reply(lease.number, lease.version(), lease.sentNanos + leaseTime.toNanos(), answers);
    }

    /** When to decide again although nothing arrives, as a rate has room or a line has formed again by then; empty if nobody could wait for that. */
    public Optional<Duration> nextDecision() {
        long free = Math.min(state.rates.nextFreeMillis(), asks.regroupedMillis());
        return asks.isEmpty() || free == Long.MAX_VALUE
                ? Optional.empty()
                : Optional.of(Duration.ofMillis(Math.max(1, free - rateMillis())));
    }

    /** Who has a lease; a live view. */
    public Set<String> owners() {
        return Collections.unmodifiableSet(state.leases.keySet());
    }
}
