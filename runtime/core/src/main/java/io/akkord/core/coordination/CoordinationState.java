package io.akkord.core.coordination;

import io.akkord.core.coordination.CoordinationEvent.AskAnswered;
import io.akkord.core.coordination.CoordinationEvent.AskForgotten;
import io.akkord.core.coordination.CoordinationEvent.CoordinationRestated;
import io.akkord.core.coordination.CoordinationEvent.CoordinationStarted;
import io.akkord.core.coordination.CoordinationEvent.LeaseBegun;
import io.akkord.core.coordination.CoordinationEvent.LeaseEnded;
import io.akkord.core.coordination.CoordinationEvent.RateUsed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Who holds what, what was answered, and the values. */
public final class CoordinationState {

    final Map<String, Lease> leases = new TreeMap<>();
    StoredValues values = new StoredValues();
    RateUses rates = new RateUses();

    /** The last number that was given to a lease or a grant. */
    long token;

    int eventsSinceRestated;
    private long epoch;
    private String node = "";

    public void apply(CoordinationEvent event) {
        eventsSinceRestated++;
        switch (event) {
            case CoordinationStarted started -> begin(started.epoch(), started.node(), started.token());
            case CoordinationRestated restated -> {
                clear();
                begin(restated.epoch(), restated.node(), restated.token());
            }
            case LeaseBegun begun -> {
                leases.put(begun.owner(), new Lease(begun));
                token = Math.max(token, begun.lease());
            }
            case LeaseEnded(var owner) -> leases.remove(owner);
            case AskAnswered answered -> {
                lease(answered.owner(), answered.version())
                        .answers
                        .put(answered.answer().ask(), answered);
                token = answered.holds().isEmpty()
                        ? token
                        : Math.max(token, answered.answer().number());
            }
            case AskForgotten(var owner, var version, var ask) ->
                lease(owner, version).answers.remove(ask);
            case RateUsed used -> rates.add(used);
            case CoordinationEvent.VariableSet _, CoordinationEvent.ItemPut _, CoordinationEvent.ItemTaken _ ->
                values.apply(event);
        }
    }

    private void clear() {
        leases.clear();
        values = new StoredValues();
        rates = new RateUses();
        eventsSinceRestated = 0;
    }

    private void begin(long life, String where, long lastToken) {
        epoch = life;
        node = where;
        token = lastToken;
    }

    private Lease lease(String owner, long version) {
        Lease lease = Objects.requireNonNull(leases.get(owner));
        lease.recordedVersion = Math.max(lease.recordedVersion, version);
        return lease;
    }

    /** Whether the grant with this token has neither been given back nor lost. */
    boolean isHeld(long grant) {
        return leases.values().stream()
                .flatMap(lease -> lease.answers.values().stream())
                .anyMatch(answered ->
                        !answered.holds().isEmpty() && answered.answer().number() == grant);
    }

    /** Number of the last life; 0 before the first. */
    public long epoch() {
        return epoch;
    }

    /** Where the last life was. */
    public String node() {
        return node;
    }

    /** The same state as facts that a history may begin with. */
    List<CoordinationEvent> restated() {
        List<CoordinationEvent> facts = new ArrayList<>(List.of(new CoordinationRestated(epoch, node, token)));
        for (Lease lease : leases.values()) {
            facts.add(new LeaseBegun(lease.owner, lease.number, lease.recordedVersion));
            facts.addAll(lease.answers.values());
        }
        rates.restate(facts::add);
        values.restate(facts::add);
        return facts;
    }
}
