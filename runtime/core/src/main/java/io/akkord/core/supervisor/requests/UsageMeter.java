package io.akkord.core.supervisor.requests;

import io.akkord.api.GraphId;
import io.akkord.core.access.Quota;
import io.akkord.core.access.Users;
import io.akkord.core.graph.Provenance;
import io.akkord.core.quota.Share;
import io.akkord.core.quota.SlotShare;
import io.akkord.core.quota.Usage;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.status.Summaries;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tells what a graph takes, if its owner has a quota, and holds it to the share of slots that it is given. For its supervisor's thread. */
public final class UsageMeter {
    /** Larger graphs are measured less often, so that only this many tasks are visited in a second. */
    public static final int TASKS_A_SECOND = 250_000;

    private final GraphId id;
    private final GraphView state;
    private final SlotShare slots;
    private final Users users;
    private final Consumer<Usage> catalogue;

    /** Known with the graph's first task. */
    private @Nullable String owner;

    private Quota quota = Quota.NONE;
    private Share share = Share.NONE;
    private boolean sharesSlots = true;
    private long storedBytes;
    private int secondsToNextSum;
    private Usage.@Nullable Slots told;

    public UsageMeter(GraphId id, GraphView state, SlotShare slots, Users users, Consumer<Usage> catalogue) {
        this.id = id;
        this.state = state;
        this.slots = slots;
        this.users = users;
        this.catalogue = catalogue;
    }

    /** A graph has no slot until it is given some. */
    public void beforeDecision() {
        if (owner == null && !users.byName().isEmpty() && state.graph().operationCount() > 0) {
            owner = Summaries.provenance(state).map(Provenance::owner).orElse("");
            quota = users.quotaOf(owner);
        }
        if (sharesSlots && quota.slots() > 0) {
            slots.limit(share.slots());
        }
    }

    /** Shares of slots are used only until the cluster's version has an allocator. */
    void leaveSlotsToAllocator() {
        sharesSlots = false;
        slots.lift();
    }

    public void given(Share next) {
        share = next;
    }

    /** Others may wait for the slots that this graph lets go, and it for theirs. */
    public void afterDecision() {
        if (quota.equals(Quota.NONE) || state.isEnded()) {
            return;
        }
        Usage.Slots now = slots();
        if (told == null
                || !told.share().equals(share)
                || told.wantsMore() != now.wantsMore()
                || (told.taken() > share.slots() && told.taken() != now.taken())) {
            report();
        }
    }

    public void eachSecond() {
        if (quota.equals(Quota.NONE) || state.isEnded()) {
            return;
        }
        if (--secondsToNextSum < 0) {
            storedBytes = Summaries.storedBytes(state);
            secondsToNextSum = state.tasks().count() / TASKS_A_SECOND;
        }
        report();
    }

    /** To be told before the graph leaves the catalogue, which then records both together. */
    public void ended() {
        beforeDecision();
        if (!quota.equals(Quota.NONE)) {
            storedBytes = Summaries.storedBytes(state);
            report();
        }
    }

    private Usage.Slots slots() {
        return sharesSlots
                ? new Usage.Slots(quota.slots(), share, slots.taken(), slots.wantsMore())
                : new Usage.Slots(0, share, 0, false);
    }

    private void report() {
        told = slots();
        catalogue.accept(new Usage(id.value(), String.valueOf(owner), storedBytes, state.isEnded(), told));
    }
}
