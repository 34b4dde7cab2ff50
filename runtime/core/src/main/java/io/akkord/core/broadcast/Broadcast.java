package io.akkord.core.broadcast;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses, on the holder of a large result, where each worker gets it. A worker that has received the result becomes a relay. Each
 * source sends to at most {@link #FAN_OUT} workers at a time, and the holder sends only while there is no relay. The result
 * therefore reaches n workers in about log4(n) rounds, and the holder sends it three to six times.
 *
 * <p>A worker waits only while a transfer is under way that is not overdue, so no failure blocks it for good. If all transfers
 * take long, the holder serves one more worker, which can then relay to the others.
 *
 * @param <W> identifies a worker
 */
public final class Broadcast<W> {

    public static final int FAN_OUT = 3;

    /** Each transfer occupies a connection of the holder. */
    private static final int MOST_TURNS = 128;

    private static final long LEAST_PATIENCE_NANOS = 10_000_000_000L;

    /** Corresponds to 10 MB/s. */
    private static final long PATIENCE_NANOS_PER_BYTE = 100;

    private static final long STALLED_NANOS = 15_000_000_000L;

    public enum Outcome {
        RECEIVED,
        /** The source is unreachable, has released its copy, or has other bytes. */
        SOURCE_FAILED,
        /** The receiver has failed or given up. */
        ABANDONED
    }

    /** @param relay null if the holder sends */
    public record Turn<W>(W receiver, @Nullable W relay, long beganNanos) {}

    private final long patienceNanos;
    private final List<Turn<W>> turns = new ArrayList<>();

    /** The number of transfers from each relay; the oldest relay is the first. */
    private final Map<W, Integer> relays = new LinkedHashMap<>();

    private final Set<W> firstReceivers = new LinkedHashSet<>();

    /** @param size bytes of the result */
    public Broadcast(long size) {
        this.patienceNanos = LEAST_PATIENCE_NANOS + size * PATIENCE_NANOS_PER_BYTE;
    }

    /** The time after which a transfer is overdue. It may still succeed, but nobody waits for it. */
    public long patienceNanos() {
        return patienceNanos;
    }

    /**
     * Begins a transfer; empty if the receiver has to wait.
     *
     * @param acceptsRelay if false, the holder sends at once
     */
    public Optional<Turn<W>> begin(W receiver, boolean acceptsRelay, long nowNanos) {
        if (!isPopular()) {
            firstReceivers.add(receiver);
        }
        while (!turns.isEmpty() && nowNanos - turns.getFirst().beganNanos() > patienceNanos) {
            end(turns.getFirst(), Outcome.SOURCE_FAILED);
        }
        W relay = acceptsRelay ? freeRelay(receiver) : null;
        if (acceptsRelay && (turns.size() >= MOST_TURNS || (relay == null && !holderIsFree(nowNanos)))) {
            return Optional.empty();
        }
        if (relay != null) {
            relays.merge(relay, 1, Integer::sum);
        }
        Turn<W> turn = new Turn<>(receiver, relay, nowNanos);
        turns.add(turn);
        return Optional.of(turn);
    }

    /** Ends a transfer, and returns whether its receiver is a relay now and should keep its copy for a while. */
    public boolean end(Turn<W> turn, Outcome outcome) {
        boolean wasCounted = turns.remove(turn);
        W relay = turn.relay();
        if (relay != null && outcome == Outcome.SOURCE_FAILED) {
            relays.remove(relay);
        } else if (relay != null && wasCounted) {
            relays.computeIfPresent(relay, (same, load) -> Math.max(0, load - 1));
        }
        if (outcome != Outcome.RECEIVED || !isPopular()) {
            return false;
        }
        Integer load = relays.remove(turn.receiver());
        relays.put(turn.receiver(), load == null ? 0 : load);
        return true;
    }

    /** A result that few workers read needs no relays, and none of their memory. */
    private boolean isPopular() {
        return firstReceivers.size() > FAN_OUT;
    }

    /** The wait doubles with each additional transfer, so that a holder that is merely slow gets few of them. */
    private boolean holderIsFree(long nowNanos) {
        int sending = (int) turns.stream().filter(turn -> turn.relay() == null).count();
        long waitNanos = STALLED_NANOS << Math.clamp(sending - FAN_OUT, 0, 16);
        return (relays.isEmpty() && sending < FAN_OUT)
                || turns.stream().allMatch(turn -> nowNanos - turn.beganNanos() >= waitNanos);
    }

    /** Prefers the receiver's own copy, then the least busy relay, then the newest, which is most likely to have its copy still. */
    private @Nullable W freeRelay(W receiver) {
        if (relays.containsKey(receiver)) {
            return receiver;
        }
        W best = null;
        int leastLoad = FAN_OUT - 1;
        for (Map.Entry<W, Integer> relay : relays.entrySet()) {
            if (relay.getValue() <= leastLoad) {
                best = relay.getKey();
                leastLoad = relay.getValue();
            }
        }
        return best;
    }
}
