package io.akkord.core.supervisor.host;

import io.akkord.api.Ordering;
import io.akkord.core.access.AdmissionPolicy;
import io.akkord.core.access.Users;
import io.akkord.core.allocation.Allocation;
import io.akkord.core.allocation.Entitlement;
import io.akkord.core.allocation.Pools;
import io.akkord.core.allocation.SlotClaim;
import io.akkord.core.allocation.SlotGrant;
import io.akkord.core.allocation.SlotUsage;
import io.akkord.core.graph.Provenance;
import io.akkord.core.load.ClusterLoad;
import io.akkord.core.load.Contention;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.CatalogueReply;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.supervisor.GrantedSlots;
import io.akkord.core.supervisor.Rationing;
import io.akkord.core.supervisor.Summaries;
import io.akkord.core.supervisor.TaskSizes;
import io.akkord.core.supervisor.state.GraphView;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A supervisor's exchange with the allocator. A graph that ends within its first tick on an uncontended cluster sends nothing. If the
 * allocator does not answer, the graph dispatches without grants, unless its owner has a quota of slots.
 */
final class SlotClaims {

    private static final long SECOND = 1_000_000_000L;

    /** A graph that has begun waits this long before it is passivated, since each of its turns would then cost a replay. */
    private static final long BEGUN_NANOS = 30 * SECOND;

    /** A graph gives up on the allocator after this time even if the other graphs get answers. */
    private static final long IGNORED_NANOS = 15 * SECOND;

    private final GraphContext graph;
    private final GraphView state;
    private final GrantedSlots slots;
    private final Contention contention;
    private final TaskSizes sizes;
    private final Recipient<CatalogueReply> self;
    private @Nullable String owner;
    private @Nullable SlotClaim told;
    private Allocation answer = new Allocation(0, 0, false, List.of(), "", false, false);
    private Rationing rationing = Rationing.NONE;
    private boolean wasQueued;
    private boolean hasTicked;
    private boolean isReportDue;
    private boolean isOver;
    private long lastGrant;
    private long servedNanos;
    private OptionalLong askedNanos = OptionalLong.empty();

    SlotClaims(GraphContext graph, Recipient<CatalogueReply> self) {
        this.graph = graph;
        this.state = graph.state();
        this.self = self;
        this.slots = graph.scheduler().slots();
        ClusterLoad loads = graph.host().workers().loads();
        this.contention = loads.contention();
        this.sizes = new TaskSizes(state, graph.host().settings().scheduling(), loads.runTimes());
        this.wasQueued = graph.scheduler().passivation().isQueued();
        this.servedNanos = graph.nanos();
    }

    /** Whether the allocator is responsible for the graph's slots. */
    private boolean isInUse() {
        return graph.host().workers().hasAllocator();
    }

    private boolean isRunning() {
        return !isOver && state.isSubmitted() && !state.isEnded() && isInUse();
    }

    void answered(Allocation next) {
        contention.answered(next.allocator(), next.term(), next.contended(), graph.nanos());
        lastGrant = next.allocator() == answer.allocator() ? lastGrant : 0;
        boolean mustYield = answer.renews() && !next.renews();
        answer = next;
        askedNanos = OptionalLong.empty();
        wasQueued = false;
        slots.explain(next.reason());
        if (isRunning() && (mustYield || !newGrants().isEmpty() || rationing() != rationing)) {
            graph.requestDecision();
        }
    }

    private List<SlotGrant> newGrants() {
        return answer.grants().isEmpty()
                ? List.of()
                : answer.grants().stream()
                        .filter(grant -> grant.number() > lastGrant)
                        .toList();
    }

    private Rationing rationing() {
        if (quota() > 0) {
            return Rationing.QUOTA;
        }
        long now = graph.nanos();
        Pools pools = graph.host().settings().pools();
        boolean isExpected = (wasQueued || pools.reservesSlots()) && !contention.isAllocatorAbsent(now);
        if (!(isExpected || contention.isContended(now)) || now - askedNanos.orElse(now) > IGNORED_NANOS) {
            return Rationing.NONE;
        }
        return pools.reservesSlots() && pools.get(pool()).reservedSlots() == 0
                ? Rationing.BESIDE_RESERVE
                : Rationing.CONTENDED;
    }

    /** Returns whether a decision is needed. */
    boolean onTick() {
        if (!isRunning()) {
            return false;
        }
        if (graph.nanos() - askedNanos.orElse(graph.nanos()) > contention.patienceNanos()
                && rationing != Rationing.NONE) {
            contention.unanswered(graph.nanos());
        }
        isReportDue |= !hasTicked && told == null;
        hasTicked = true;
        return isReportDue || rationing() != rationing || slots.isDue(graph.nanos());
    }

    void eachSecond() {
        if (isRunning()) {
            isReportDue = true;
            sizes.exchange();
        }
    }

    void beforeDecision() {
        if (isRunning()) {
            rationing = rationing();
            List<SlotGrant> grants = newGrants();
            if (!grants.isEmpty()) {
                lastGrant = grants.getLast().number();
                servedNanos = graph.nanos();
                slots.explain("");
            }
            slots.begin(rationing, grants, sizes);
            if (answer.renews() && told != null) {
                slots.renew(told.usage());
            }
        }
    }

    /** A claim is only advice, so it need not wait for the decision's commit. */
    void afterDecision() {
        if (state.isEnded()) {
            end();
        } else if (isRunning()
                && (rationing != Rationing.NONE || isReportDue || (told != null && told.obeys()) || beginsToWait())) {
            report(new SlotClaim(
                    graph.id().value(),
                    entitlement(),
                    slots.usage(graph.nanos()),
                    rationing != Rationing.NONE,
                    answer.allocator(),
                    lastGrant));
            isReportDue = false;
        }
    }

    private boolean beginsToWait() {
        return hasTicked && (told == null || !told.usage().waits()) && slots.waitsUnrationed();
    }

    private void report(SlotClaim claim) {
        boolean isEmpty = claim.usage().equals(SlotUsage.NONE);
        if (isEmpty) {
            askedNanos = OptionalLong.empty();
            servedNanos = graph.nanos();
        }
        if ((told == null && isEmpty) || (isKnown(claim) && (isEmpty || !isReportDue))) {
            return;
        }
        if (claim.obeys() && !isEmpty && askedNanos.isEmpty()) {
            askedNanos = OptionalLong.of(graph.nanos());
        }
        told = claim;
        graph.host().catalogue().tell(new CatalogueCommand.ClaimSlots(claim, self));
    }

    /** A graph that has only refilled its own slots has no news. */
    private boolean isKnown(SlotClaim claim) {
        return claim.equals(told)
                || (answer.renews()
                        && told != null
                        && claim.obeys()
                        && claim.lastGrant() == told.lastGrant()
                        && claim.usage().wants().size() == 1
                        && !claim.usage().holdings().isEmpty()
                        && claim.usage().holdings().equals(told.usage().holdings()));
    }

    /** The run is over. */
    void end() {
        if (!isOver && isInUse()) {
            isOver = true;
            sizes.exchange();
            if (told != null) {
                graph.host()
                        .catalogue()
                        .tell(new CatalogueCommand.ReleaseSlots(graph.id().value()));
            }
        }
    }

    /** Whether the graph is so far from its turn that it should give up its supervisor. */
    boolean mayRest() {
        return answer.farBack()
                && graph.nanos() - servedNanos >= (state.counts().recorded() > 0 ? BEGUN_NANOS : SECOND / 2);
    }

    boolean hasWaitedFor(Duration time) {
        return graph.nanos() - servedNanos >= time.toNanos();
    }

    /** Returns the request to keep the place of a graph that this supervisor has passivated in the queue. */
    Optional<CatalogueCommand> place() {
        return Optional.ofNullable(told)
                .filter(any -> graph.scheduler().passivation().isQueued())
                .map(claim -> new CatalogueCommand.QueueGraph(
                        claim, graph.scheduler().passivation().nextAlarmMillis()));
    }

    private Entitlement entitlement() {
        return new Entitlement(
                owner(),
                quota(),
                pool(),
                state.priority(),
                state.options().ordering() == Ordering.PRIORITY,
                state.weight(),
                state.submittedMillis());
    }

    private String pool() {
        return state.pool().orElseGet(() -> AdmissionPolicy.ownPool(Summaries.provenance(state)));
    }

    private int quota() {
        Users users = graph.host().settings().users();
        return users.byName().isEmpty() ? 0 : users.quotaOf(owner()).slots();
    }

    private String owner() {
        if (owner == null && state.graph().operationCount() > 0) {
            owner = Summaries.provenance(state).map(Provenance::owner).orElse("");
        }
        return Objects.requireNonNullElse(owner, "");
    }
}
